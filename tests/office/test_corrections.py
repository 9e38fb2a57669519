"""Slips are corrected in the office, in days, hours and minutes as people write them."""

import pytest

from hub.errors import UserError
from hub.meeting.sitting.session import OpenSitting
from office.kit.formats import to_iso_datetime
from tests.hub.meeting.sentences import CHAIR
from tests.office.conftest import ROOT
from tests.office.forms import filled
from tests.office.secretariat import ONE, Secretariat, Visitor
from tests.office.sessions.session.importing.views_helpers import IMPORT, session_file

DETAILS, CHANGE = f"{ONE}/details", f"{ONE}/settings/change"


@pytest.mark.slow
def test_session_sitting_and_item_are_corrected_and_lists_follow(office: Secretariat) -> None:
    admin, late = office.opens().visitor("admin"), office.visitor("C1")
    late.open(DETAILS)
    admin.open(DETAILS)
    admin.fill_in(DETAILS, name="Kỳ họp cuối năm", kind="Chuyên đề", starts="8/12/2026")
    assert late.fill_in(DETAILS, venue="Nhà khách").status_code == 400
    assert late.fill_in(DETAILS, venue="Nhà khách").status_code == 303
    admin.open(f"{DETAILS}?sitting=B1")
    admin.fill_in(DETAILS, until="11h")
    admin.open(f"{DETAILS}?item=2")
    assert admin.fill_in(DETAILS, title="Thảo luận chung", minutes="x").status_code == 400
    admin.follow(admin.fill_in(DETAILS, title="Thảo luận chung", minutes="45"))
    for said in ("Chuyên đề", "Nhà khách", "08/12/2026 08:00–11:00", "Thảo luận chung", "45 min"):
        assert said in admin.text()
    assert office.meeting().session.starts == "2026-12-08"
    assert "<b>Kỳ họp cuối năm</b>" in admin.open("/office/prepare").text


def test_items_of_an_open_session_are_shown_to_the_secretariat_alone(office: Secretariat) -> None:
    office.opens(None, (CHAIR, OpenSitting(sitting="B1")))
    for person in ("admin", "T1", "C1"):
        for path in (ONE, f"{DETAILS}?item=4"):
            assert ("Bế mạc" in office.visitor(person).open(path).text) is (person == "C1")


@pytest.mark.slow
def test_settings_are_in_minutes_and_days_come_first(office: Secretariat) -> None:
    clerk = office.opens().visitor("C1")
    shown = filled(clerk.open(f"{ONE}/settings").text, CHANGE)
    assert shown["days_off-days"] == "01/01, 30/04, 01/05, 02/09"
    assert clerk.fill_in(CHANGE, **{"days_off-days": "04/30"}).status_code == 400
    typed = {"first_speech-minutes": "5", "first_speech-seconds": "30"}
    clerk.fill_in(CHANGE, **typed, **{"days_off-days": "02-09; 1/5, 16/2/2026"})
    settings = office.meeting().settings
    assert (settings.first_speech, settings.days_off) == (330, "09-02 05-01 2026-02-16")


@pytest.mark.parametrize(
    ("day", "hour"), [("2/9/2026", "7h30"), ("02.09.2026", "7 giờ 30"), ("2026-09-02", "07:30")]
)
def test_days_and_hours_are_read_as_written(day: str, hour: str) -> None:
    assert to_iso_datetime(day, hour) == "2026-09-02T07:30"


@pytest.mark.parametrize(("day", "hour"), [("12/31/2026", ""), ("2/9", ""), ("2/9/2026", "24h")])
def test_what_is_no_day_or_hour_is_not_guessed(day: str, hour: str) -> None:
    with pytest.raises(UserError):
        to_iso_datetime(day, hour)


def test_no_page_leaves_the_order_of_a_date_to_the_browser() -> None:
    pages = (ROOT / "office").rglob("*.html")
    assert [one for one in pages if 'type="date' in one.read_text("utf-8")] == []


def corrects(clerk: Visitor, which: str = "", **typed: str) -> int:
    clerk.open(DETAILS + which)
    return clerk.fill_in(DETAILS, **typed).status_code


@pytest.mark.slow
def test_sittings_move_with_the_session_or_the_checklist_names_them(office: Secretariat) -> None:
    clerk = office.opens().visitor("C1")
    corrects(clerk, starts="8/12/2026", ends="9/12/2026")
    corrects(clerk, "?sitting=B2", day="9/12/2026", title="Chiều 09/12/2026")
    assert corrects(clerk, starts="1/2/2027", ends="2/2/2027", name="") == 400
    corrects(clerk, starts="31/12/2026", ends="1/1/2027")
    corrects(clerk, starts="30/12/2026")  # a day more moves nothing
    assert [(one.title, one.starts, one.ends) for one in office.meeting().sittings.values()] == [
        ("Sáng", "2026-12-31T08:00", "2026-12-31T11:30"),
        ("Chiều 01/01/2027", "2027-01-01T14:00", "2027-01-01T17:00"),
    ]
    assert "details?sitting" not in clerk.open("/office/prepare").text
    corrects(clerk, starts="31/12/2026", ends="31/12/2026")
    assert "details?sitting=B2" in clerk.open("/office/prepare").text
    assert "days: Chiều 01/01/2027" in clerk.text()


@pytest.mark.slow
def test_a_file_imported_again_asks_before_it_undoes_corrections(office: Secretariat) -> None:
    clerk = office.opens().visitor("C1")

    def imports(**answer: str) -> str:
        clerk.open(f"{IMPORT}?session=1")
        path = clerk.follow(clerk.hand_in(IMPORT, "moi.json", session_file(), session="1"))
        shown = clerk.text()
        assert clerk.send(path.replace("?session=1", "/store"), **answer).status_code == 303
        return shown

    assert "Sittings gone: 2" in imports()
    corrects(clerk, venue="Nhà khách")
    corrects(clerk, "?sitting=S1", until="11h")
    for answer, stands in (("stored", ("Nhà khách", "11:00")), ("file", ("", "11:30"))):
        shown, meeting = imports(details=answer), office.meeting()
        assert all(said in shown for said in ("Nhà khách", "08:00–11:00", "shall stand?"))
        assert (meeting.session.venue, meeting.sittings["S1"].ends[11:]) == stands
    assert "shall stand?" not in imports()
