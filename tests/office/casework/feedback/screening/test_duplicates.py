"""Reports that say the same are shown to the clerk who screens."""

import pytest

from office.casework.feedback import answers, store

LAMP = "Đèn đường trước chợ bị hỏng."


@pytest.mark.slow
def test_an_answered_case_shows_its_answer_and_a_distant_one_is_another_case(street):
    old, far = street.routed(), street.routed()
    street.do(store.amend, old, text=LAMP)
    street.do(store.amend, far, text=LAMP, lat=street.case(old).lat + 0.01)
    street.answer(old)
    street.do(answers.publish, old)
    new = street.reported(said="Hệ thống chiếu sáng ở chợ hư rồi")
    page = street.house.clerk.open(f"/office/feedback/{new}/screen").text
    assert "Cùng chủ đề: chiếu sáng công cộng" in page
    assert "Đã vá." in page
    assert f'id="merge-{old}"' not in page
    assert f'id="near-{far}"' not in page


def test_the_reason_quotes_no_unscreened_words(street):
    old, new = (street.reported(said=f"{LAMP} Gọi 0987 654 321", at=None) for _ in range(2))
    page = street.house.clerk.open(f"/office/feedback/{new}/screen").text
    assert f'id="merge-{old}"' in page
    assert "654 321" not in page
