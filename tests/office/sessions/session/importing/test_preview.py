"""The clerk answers and corrects in the preview; only what she has seen is stored."""

import pytest

from hub.catalogue import text
from hub.meeting.sitting.session import OpenSitting
from office.sessions.session.importing.state import MOST_FILES
from tests.hub.meeting.sentences import CHAIR, plan
from tests.office.secretariat import Secretariat
from tests.office.sessions.session.importing.lists import LIST, PROGRAMME, UNSURE, Preview
from tests.office.sessions.session.importing.views_helpers import session_file

TWO = "/office/sessions/2"


def voters(office: Secretariat) -> list[str]:
    return [one.name for one in office.meeting(2).people.values() if one.mandate]


@pytest.mark.slow
def test_a_changed_answer_is_shown_before_it_is_stored(office: Secretariat) -> None:
    page = Preview(office.opens().visitor("C1"), PROGRAMME, UNSURE)
    assert page.press(**{page.named("answer:"): "people"}).endswith("?again")
    assert "Not stored yet" in page.clerk.text()
    assert page.press() == TWO
    guest = next(one for one in office.meeting(2).people.values() if one.name == "Khúc Thụy Miên")
    assert not guest.mandate


@pytest.mark.slow
def test_typing_outlasts_other_keys_and_stays_text(office: Secretariat) -> None:
    page = Preview(office.opens().visitor("C1"), PROGRAMME, LIST.replace("1981", "<i>19y1"))
    assert "<i>" not in page.clerk.page
    cell = page.named("cell:birth_year")
    row = cell.rpartition(":")[2]
    page.press(f"edit:{row}", **{cell: "1981"})
    assert 'value="1981"' in page.clerk.page
    page.press(f"skip:{row}", **{f"cell:name:{row}": "Kiều Đình Toàn"})
    page.press("tab:left")
    assert "2 delegates" in page.clerk.text()
    page.press(page.named(f"keep:{row}"))
    assert page.press() == TWO
    assert voters(office)[2] == "Kiều Đình Toàn"


@pytest.mark.slow
def test_an_unreadable_file_is_replaced_and_an_error_corrected_in_place(
    office: Secretariat,
) -> None:
    page = Preview(office.opens().visitor("C1"), "%PDF-1.7", LIST)
    page.press("read:", pasted=PROGRAMME.replace("3;09/7", "3;39/7"))
    assert 'aria-invalid="true"' in page.clerk.page
    assert page.press() == ""
    page.press("read:", **{page.named("cell:date"): "10/7/2027"})
    assert page.press() == TWO
    assert list(office.meeting(2).sittings.values())[-1].starts.startswith("2027-07-10")


@pytest.mark.slow
def test_a_programme_alone_borrows_people_until_a_list_is_added(office: Secretariat) -> None:
    page = Preview(office.opens().visitor("C1"), PROGRAMME)
    assert "85 will vote" in page.clerk.text()
    assert page.press(pasted=LIST.replace(";", "\t")).endswith("?again")
    assert "3 items, 3 delegates" in page.clerk.text()
    page.press(page.named("remove:"))
    assert page.press() == TWO
    assert len(voters(office)) == 85


@pytest.mark.slow
def test_a_list_alone_goes_into_the_session_that_is_chosen(office: Secretariat) -> None:
    page, before = Preview(office.opens().visitor("C1"), LIST), office.meeting()
    assert page.press(session="1").endswith("?again")
    assert page.press() == "/office/sessions/1"
    after = office.meeting()
    assert (after.session, after.items) == (before.session, before.items)
    assert after.rooms.keys() == before.rooms.keys()
    assert after.people["I1"] == before.people["I1"]
    assert sum(one.mandate for one in after.people.values()) == 3


@pytest.mark.slow
def test_columns_are_remembered_until_they_are_forgotten(office: Secretariat) -> None:
    clerk = office.opens().visitor("C1")
    page = Preview(clerk, PROGRAMME, LIST)
    page.press("tab:columns")
    page.press("read:", **{page.named("is:"): "seat"})
    assert page.press() == TWO
    page = Preview(clerk, PROGRAMME, LIST.replace("B09", "B10"))
    assert "B09 → B10" in clerk.text()
    page.press(page.named("forget:"))
    assert "Nothing is different" in clerk.text()
    events = office.meeting(2).number
    page = Preview(clerk, PROGRAMME, LIST)
    assert "forget:" not in clerk.page
    assert (page.press(), office.meeting(2).number) == (TWO, events)


@pytest.mark.slow
def test_what_a_colleague_stored_meanwhile_is_not_doubled_nor_replaced_unseen(
    office: Secretariat,
) -> None:
    mine = Preview(office.opens().with_clerks("C1", "C2").visitor("C1"), PROGRAMME, LIST)
    assert Preview(office.visitor("C2"), PROGRAMME, LIST.replace("Ngà", "Nga")).press() == TWO
    assert mine.press().endswith("?again")
    assert mine.press() == TWO
    assert office.meeting(2).people["DB002"].name == "Lương Bích Ngà"


@pytest.mark.slow
def test_a_session_that_has_begun_is_stored_again_only_on_request(office: Secretariat) -> None:
    clerk = office.opens(None, (CHAIR, OpenSitting(sitting="B1"))).visitor("C1")
    page = Preview(clerk, session_file(session={"name": plan().session.name}).decode())
    assert page.press() == ""
    assert "has begun" in clerk.refusal()
    assert page.press(page.named("read:"), separate="on")
    assert page.press() == TWO


@pytest.mark.slow
def test_one_file_too_many_loses_no_correction(office: Secretariat) -> None:
    page = Preview(office.opens().visitor("C1"), *[PROGRAMME] * MOST_FILES)
    assert page.press("read:", pasted=LIST, **{"cell:name:session": "Kỳ họp hè"}) == ""
    assert "10 files" in page.clerk.refusal()
    assert "Tôn Thất Khiêm" in page.clerk.page
    assert "Kỳ họp hè" in page.clerk.open(page.path).text


@pytest.mark.slow
def test_a_filled_column_of_committees_is_named(office: Secretariat) -> None:
    clerk = office.opens().visitor("C1")
    for cell in ("Ban Pháp chế", ""):
        Preview(clerk, PROGRAMME, f"STT;Họ và tên;Ban\n1;Lê Văn An;{cell}\n2;Hồ Thị Mai;\n")
        assert ("does not keep the column of committees" in clerk.text()) == bool(cell)


@pytest.mark.slow
def test_a_new_address_or_convener_is_a_difference(office: Secretariat) -> None:
    clerk = office.opens().visitor("C1")
    listed = LIST.replace("Vị trí X", "Email").replace("B07", "khiem@example.vn")
    listed = listed.replace("B08", "").replace("B09", "")
    assert Preview(clerk, PROGRAMME, listed).press() == TWO
    page = Preview(clerk, PROGRAMME, listed)
    said = ["Nothing is different" in clerk.text()]
    page.press("read:", convener="council")
    said.append("Nothing is different" in clerk.text())
    Preview(clerk, PROGRAMME, listed.replace("khiem@", "ttkhiem@"))
    assert [*said, "Nothing is different" in clerk.text()] == [True, False, False]


@pytest.mark.slow
def test_no_error_is_said_only_of_what_was_read(office: Secretariat) -> None:
    clerk, none = office.opens().visitor("C1"), text("en", "office.preview.none_look")
    Preview(clerk, PROGRAMME, LIST).press("tab:look")
    assert none in clerk.text()
    assert "1 left out" in clerk.text()
    Preview(clerk, PROGRAMME, LIST.replace("1981", "19y1")).press("tab:look")
    assert none not in clerk.text()
