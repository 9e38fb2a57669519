"""Another text under a known number: it waits, is compared, and a clerk chooses."""

from concurrent.futures import ThreadPoolExecutor
from datetime import date

import pytest

from db.engine import write
from nghitruong.demo.office.library import set_look_and_add_library
from office.decisions.library import other_texts as choices
from office.decisions.library import review
from office.decisions.library.act_import.queue_views import PATH
from office.decisions.library.tables import other_texts, passages
from office.decisions.record.life.tables import entered, links, stages
from office.kit.council import store as profile
from tests.office.casework.tasks.workshop import Workshop
from tests.office.decisions.library.act_import.helpers import count_stored, decide, imported, states
from tests.office.decisions.library.act_import.samples import REPEAL, choose, resolution
from tests.office.oversight.supervision.life.library_helpers import press
from tests.office.oversight.supervision.life.views_helpers import TEXT, recorded
from tests.support.pace import PATIENCE

FIRST = resolution(12, "Hỗ trợ 500.000 đồng mỗi tháng.")
CORRECTED = FIRST.replace("500.000", "800.000")
ACT, COMPARISON = "/office/library/n1", f"{PATH}/texts/1"
WAITS = "đang chờ xem lại"


def stored_text(backoffice):
    return " ".join(text for (text,) in backoffice.rows(passages, "text"))


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("500.000", "800.000"),
        ("của tỉnh", "của xã"),
        ("ngày 10", "ngày 12"),
        ("7 năm 2024", "7 năm 2042"),
    ],
)
def test_another_text_title_or_date_waits_beside_the_first(backoffice, old, new):
    page = imported(backoffice, {"a.txt": FIRST, "b.txt": FIRST.replace(old, new)})
    assert states(backoffice) == ["imported", "differs"]
    assert len(backoffice.rows(entered, "id")) == 1
    assert COMPARISON in page
    assert WAITS in backoffice.clerk.open(ACT).text
    assert f"<ins>{new.split()[-1]}</ins>" in backoffice.clerk.open(COMPARISON).text
    assert new in backoffice.clerk.open(f"{COMPARISON}/file").content.decode()


def test_a_repeated_text_is_named_with_its_act_and_waits_only_once(backoffice):
    spaced = FIRST.replace("Số: ", "Số:").replace("tháng.", "tháng ./.").replace("\n", "\n\n")
    files = {"a.txt": FIRST, "b.txt": spaced, "c.txt": CORRECTED, "d.md": f"{CORRECTED}\n---\n"}
    page = imported(backoffice, files)
    assert states(backoffice) == ["imported", "duplicate", "differs", "differs"]
    assert "acts/b.txt" in page
    assert "Trùng với 12/2024/NQ-HĐND" in page
    assert len(backoffice.rows(other_texts, "id")) == 1
    assert count_stored(backoffice) == 2


@pytest.mark.both_databases
def test_a_taken_text_is_read_again_and_the_first_can_come_back(backoffice):
    clerk, shop = backoffice.clerk, Workshop(backoffice)
    first = f"{FIRST}Điều 3. {REPEAL}\nĐiều 4. {REPEAL.replace('11/', '09/')}"
    second = first.replace("500.000", "800.000").replace("01 tháng 8", "15 tháng 9")
    imported(backoffice, {"a.txt": first, "b.txt": second.replace("09/", "08/")})
    with shop.change() as tx:
        review.confirm_relations(tx, [1])
        review.correct_act(tx, 1, title="Trích yếu đã sửa")
        review.confirm_acts(tx, [1])
    for amount, effective, name, proposed in (
        ("800.000", date(2024, 9, 15), "b.txt", "08"),
        ("500.000", date(2024, 8, 1), "a.txt", "09"),
    ):
        choose(clerk, 1, "take")
        facts = backoffice.rows(entered, "id", "title", "checked", "file_name")
        assert facts == [(1, "Trích yếu đã sửa", True, name)]
        assert backoffice.rows(stages, "day") == [(effective,)]
        assert sorted(backoffice.rows(links, "state", "notation")) == [
            ("confirmed", "11/2024/NQ-HĐND"),
            ("proposed", f"{proposed}/2024/NQ-HĐND"),
        ]
        assert amount in stored_text(backoffice)
        assert amount in clerk.open(f"{ACT}/file").content.decode()
        assert WAITS not in clerk.open(ACT).text


def test_an_act_is_not_confirmed_as_clear_while_another_text_waits(backoffice):
    assert "Xác nhận 1 văn bản" not in imported(backoffice, {"a.txt": FIRST, "b.txt": CORRECTED})
    for checked in (False, True):
        backoffice.clerk.open(PATH)
        decide(backoffice, act="clear", newest="1")
        backoffice.work()
        assert backoffice.rows(entered, "checked") == [(checked,)]
        choose(backoffice.clerk, 1, "take")


def test_a_page_that_is_out_of_date_exchanges_nothing(backoffice):
    imported(backoffice, {"a.txt": FIRST, "b.txt": CORRECTED})
    backoffice.clerk.open(COMPARISON)
    assert "vừa thay đổi" in backoffice.clerk.fill_in(COMPARISON, act="take", seen="old").text
    assert "800.000" not in stored_text(backoffice)


@pytest.mark.parametrize("choice", ["take", "both"])
def test_others_may_write_while_the_texts_are_read(backoffice, monkeypatch, choice):
    imported(backoffice, {"a.txt": FIRST, "b.txt": CORRECTED})
    read_act = choices.read_act

    def save():
        with write(backoffice.office) as connection:
            connection.execute(entered.update().values(checked=False))

    def save_and_read(*arguments):
        another_clerk.submit(save).result(timeout=PATIENCE)
        return read_act(*arguments)

    monkeypatch.setattr(choices, "read_act", save_and_read)
    with ThreadPoolExecutor() as another_clerk:
        choose(backoffice.clerk, 1, choice)
    assert "800.000" in stored_text(backoffice)


def test_both_can_be_kept_and_one_removed_again(backoffice):
    clerk = backoffice.clerk
    imported(backoffice, {"a.txt": FIRST, "b.txt": CORRECTED})
    choose(clerk, 1, "both")
    assert backoffice.rows(entered, "file_name") == [("a.txt",), ("b.txt",)]
    assert COMPARISON in clerk.open("/office/library/n2").text
    choose(clerk, 1, "keep")
    assert "800.000" not in stored_text(backoffice)
    assert backoffice.rows(other_texts, "state") == [("set_aside",)]
    imported(backoffice, {"again.txt": CORRECTED})
    assert states(backoffice) == ["duplicate"]


def test_an_act_is_removed_with_its_other_texts_but_not_while_one_waits(backoffice):
    shop = Workshop(backoffice)
    imported(backoffice, {"a.txt": FIRST, "b.txt": CORRECTED})
    backoffice.clerk.open(ACT)
    assert "Chưa xóa được" in backoffice.clerk.send("/office/resolution-life/acts?resolution").text
    choose(backoffice.clerk, 1, "keep")
    press(shop, "n1", "resolution")
    assert (backoffice.rows(other_texts, "id"), count_stored(backoffice)) == ([], 0)


def test_a_number_typed_in_the_review_list_does_not_double_an_act(backoffice):
    imported(backoffice, {"a.txt": FIRST, "b.txt": resolution(None, "Hỗ trợ 800.000 đồng.")})
    decide(backoffice, act="confirm", acts=["2"], shown=["2"], **{"n2-notation": "12/2024/NQ-HĐND"})
    assert backoffice.rows(other_texts, "act", "state") == [("n1", "waiting")]
    choose(backoffice.clerk, 1, "take")
    assert backoffice.rows(entered, "notation", "file_name") == [("12/2024/NQ-HĐND", "b.txt")]


def test_a_file_is_compared_with_a_sessions_resolution_but_never_replaces_it(backoffice):
    shop = Workshop(backoffice)
    with shop.change() as tx:
        profile.save(tx, level="province", name="Hội đồng nhân dân tỉnh Bắc Giang")
    path = recorded(shop)
    heading = FIRST.replace("12/2024", "30/2025").replace("2024", "2025").partition("Quy định")[0]
    same = "\n".join([f"{heading}Về aid", *TEXT]).replace("<", "< ")  # not a tag
    imported(backoffice, {"same.txt": same, "other.txt": f"{same}\nĐiều 9. Thêm một điều."})
    assert states(backoffice) == ["duplicate", "differs"]
    assert WAITS in backoffice.clerk.open(path).text
    choose(backoffice.clerk, 1, "take")
    assert backoffice.rows(other_texts, "state") == [("waiting",)]
    assert "Thêm một điều" not in stored_text(backoffice)


def test_the_demo_has_a_corrected_copy_to_choose(backoffice):
    set_look_and_add_library(backoffice.site)
    assert COMPARISON in backoffice.clerk.open(PATH).text
    assert "<ins>" in backoffice.clerk.open(COMPARISON).text
