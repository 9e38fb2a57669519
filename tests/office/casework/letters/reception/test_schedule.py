"""The year's schedule at a real hub, which knows the delegates."""

import pytest

from hub.auth.service import Door
from office.casework.letters.reception.paths import DAYS, OWN, PATH, SCHEDULE
from office.kit.notices.inbox import list_notices
from tests.office.secretariat import Secretariat, Visitor
from tests.office.sessions.members.council import words_of
from tests.support.days import day_ahead

pytestmark = pytest.mark.slow

NEW, YEAR = f"{SCHEDULE}/new", day_ahead(800)[:4]
FILE = f"{SCHEDULE}/file?year={YEAR}"
SERIES = {"person": "A5", "day": f"15/10/{YEAR}", "place": "Trụ sở, tầng 1", "starts": "8h"}
SERIES |= {"repeat": "monthly_date", "points": "https://hop.example.test/kin"}


def told(office: Secretariat, person: str) -> list[str]:
    with office.tables() as engine, engine.connect() as connection:
        return [it.key.partition(".")[2] for it in list_notices(connection, person)][::-1]


def test_a_series_is_planned_changed_printed_and_told_to_who_receives(office: Secretariat):
    clerk, delegate = office.opens().visitor("C1"), office.visitor("A5", Door.SEAT)
    assert "No day of reception is ahead" in clerk.open(PATH).text
    clerk.open(NEW)
    wrong = {"person": "C1", "ends": "7:00", "until": f"1/1/{YEAR}"}
    assert clerk.fill_in(NEW, **SERIES | wrong).text.count('class="wrong"') == 3
    clerk.open(NEW)
    clerk.follow(clerk.fill_in(NEW, **SERIES))
    assert clerk.page.count("08:00–11:30") == 3
    clerk.follow(clerk.send(f"{SCHEDULE}/undo?undo"))
    assert f"There is no schedule for {YEAR}" in clerk.page
    for status in (303, 400):  # the same days are not planned twice
        clerk.open(NEW)
        assert clerk.fill_in(NEW, **SERIES).status_code == status
    change_days(office, clerk)
    read_papers(clerk, delegate)


def change_days(office: Secretariat, clerk: Visitor) -> None:
    for day, changes in ((4, {"person": "A6"}), (5, {"ends": "10:00"}), (5, {})):
        clerk.open(f"{SCHEDULE}/{day}")
        assert clerk.fill_in(f"{SCHEDULE}/{day}", **changes).status_code == 303
    clerk.open(f"{SCHEDULE}/6")
    clerk.follow(clerk.send(f"{SCHEDULE}/6?cancel"))
    assert told(office, "A5") == [
        *("series_planned", "unplanned", "series_planned", "relieved", "moved", "relieved")
    ]
    assert told(office, "A6") == ["planned"]


def read_papers(clerk: Visitor, delegate: Visitor) -> None:
    notice = words_of(clerk.browser.get(f"{FILE}&format=docx").content)
    assert ("08:00–10:00" in notice, notice.count("Also online"), "kin" in notice) == (
        True,
        2,
        False,
    )
    assert words_of(clerk.browser.get(f"{FILE}&format=docx&month=11").content).count("08:00") == 1
    assert clerk.open(f"{FILE}&format=ics").text.count("BEGIN:VEVENT") == 3
    assert delegate.open(OWN).text.count("Trụ sở, tầng 1") == 2
    own = delegate.open(f"{OWN}?format=ics").text
    assert (own.count("SEQUENCE:1"), own.count("STATUS:CANCELLED")) == (2, 1)
    assert own.count("T010000Z") >= 2

    assert f'{DAYS}/4">Open the day' in clerk.open(PATH).text  # though it is in another year
    clerk.follow(clerk.open(f"{SCHEDULE}?year={YEAR}"))
    assert f"Reception schedule for {YEAR}" in clerk.page
    clerk.open(f"{SCHEDULE}/5")
    clerk.fill_in(f"{SCHEDULE}/5", day=day_ahead(3))
    assert "You receive citizens" in delegate.open("/my").text
