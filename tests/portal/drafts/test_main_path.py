"""From a citizen's comment to the drafter's answer, on both databases."""

import pytest

from office.public.consultations.tables import answers
from tests.portal.drafts.helpers import act
from tests.portal.outcomes import read
from tests.portal.sending import look_up, receipt_code, send_form


@pytest.mark.both_databases
def test_comments_appear_once_approved_and_share_one_answer(public, street, it):
    guest, clerk, form = public.guest(), street.house.clerk, f"{it.path}/1/comment"
    for path in ("/", "/drafts", "/search?q=tham dinh"):
        assert f'href="{it.path}"' in guest.open(path).text
    guest.open(form)
    send_form(guest, form, text="Một triệu là <i>ít", name="Trần Văn Nam", named="yes")
    guest.open(form)
    send_form(guest, form, text="Nên hai triệu", name="Lê Thị Kín")
    code = receipt_code(guest)
    assert "Chưa có ý kiến nào" in read(guest, f"{it.path}/1")

    clerk.follow(act(clerk, it, "waiting", [1, 2], act="approve"))
    paper = f"{it.office_path}/comments/new"
    clerk.open(paper)
    clerk.follow(clerk.fill_in(paper, part="1", author="Hội Nông dân", text="Đề nghị nâng mức"))
    official = street.official()
    assert "3 ý kiến góp ý chưa trả lời" in read(official, "/office")
    answer = {"act": "answer", "verdict": "accepted", "text": "Nâng lên hai triệu."}
    official.follow(act(official, it, "unanswered", [1, 2, 3], **answer))

    page = read(guest, f"{it.path}/1")
    assert all(words in page for words in ("Trần Văn Nam", "là <i>ít", "Hội Nông dân"))
    assert "Kín" not in page
    assert page.count("Sở Y tế: Tiếp thu") == 3
    assert "Nâng lên hai triệu." in look_up(guest, code)
    assert street.house.rows(answers, "verdict") == [("accepted",)]
    assert "Như ý kiến số (1)." in read(official, f"{it.office_path}/summary")
