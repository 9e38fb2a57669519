"""Sessions take their delegates from the roster, and an older installation's roster from them."""

import re

import pytest
from msgspec.structs import replace

from hub.meeting.agenda.insertion import InsertItem
from hub.meeting.kinds import AttendanceKind
from hub.meeting.people import Role
from hub.meeting.sitting.attendance import RecordAttendance, total_delegates
from hub.meeting.sitting.membership import EndMandate
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.sitting.sittings import CloseSitting
from hub.meeting.state.question_state import OfficeHolder
from nghitruong.__main__ import main
from tests.hub.meeting.sentences import CHAIR, CLERK, people, plan
from tests.office.council.roster.lists import FIRST, ROSTER, SECOND, import_list, serving, submit
from tests.office.sessions.session.importing.lists import PROGRAMME, Preview
from tests.office.sessions.session.membership.helpers import by_hand, clerk, voters
from tests.support.pace import PATIENCE
from tests.support.servers import wait_until

__all__ = ["clerk"]


def test_a_planned_session_takes_the_roster_of_its_day_and_follows_its_changes(office, clerk):
    assert by_hand(clerk, "01/01/2020").status_code == 400
    clerk.follow(by_hand(clerk, "09/07/2077"))
    before = office.meeting(2)
    assert [one.seat for one in voters(before).values()] == ["CT1", "A01", "A02", "A03", "TK1"]
    assert (before.rooms["hall"].presiding, before.session.term) == ("DB001", "X (2021-2026)")
    import_list(clerk, SECOND, "2077-07-09")
    wait_until(lambda: "DB006" in office.meeting(2).people, PATIENCE)
    after = voters(office.meeting(2))
    assert {id: one.seat for id, one in after.items()} == {
        "DB001": "CT1",
        "DB002": "CT2",
        "DB004": "A03",
        "DB005": "TK1",
        "DB006": "A01",
    }
    assert Role.PRESIDIUM in after["DB002"].roles
    clerk.follow(by_hand(clerk, "08/07/2077"))
    assert voters(office.meeting(3)).keys() == voters(before).keys()


@pytest.mark.slow
def test_a_programme_takes_the_roster_in_the_browser_and_in_the_shell(office, clerk, tmp_path):
    preview = Preview(clerk, PROGRAMME)
    assert "takes 5 delegates from the roster as of 09/07/2027" in clerk.page
    assert preview.press() == "/office/sessions/2"
    import_list(clerk, SECOND, "2027-07-01")
    wait_until(lambda: "DB006" in office.meeting(2).people, PATIENCE)
    Preview(clerk, PROGRAMME, FIRST).press("read:", **{"who-DB003": "DB003"})
    assert "differs from the roster in: Kiều Đình Toại, Đoàn Mỹ Duyên." in clerk.page
    file = tmp_path / "programme.csv"
    file.write_text(PROGRAMME, encoding="utf-8")
    command = ["import", str(file), "--data", str(office.hub.data), "--separate"]
    assert main(command) == 0
    assert voters(office.meeting(3)).keys() & {"DB003", "DB006"} == {"DB006"}
    clerk.follow(by_hand(clerk, "09/07/2022"))  # a past session keeps its list
    office.hub.stop()  # or it would bring the copy up to date
    assert main([*command, "--people-from", "4", "--accept"]) == 0
    assert voters(office.meeting(5)).keys() & {"DB003", "DB006"} == {"DB003"}


@pytest.mark.slow
def test_a_chair_who_leaves_is_off_the_roll_and_can_still_be_questioned(office):
    sittings = tuple(replace(one, starts="", ends="") for one in plan().sittings)
    holder = OfficeHolder(person=CHAIR, office="Chủ tịch", body="HĐND")
    here = RecordAttendance(sitting="B1", people=(CHAIR, "A5"), kind=AttendanceKind.PRESENT)
    added = InsertItem(title="Bổ sung", sitting="B1", reason="Theo tờ trình")
    planned = plan(sittings=sittings, office_holders=(holder,))
    clerk = office.opens(planned, (CLERK, here), (CLERK, added)).visitor(CLERK)
    agenda = office.meeting().agenda
    assert submit(clerk, f"{ROSTER}/proposal")
    person = "/office/sessions/1/people/A9"
    assert not submit(clerk, person, title="Giám đốc")
    assert "follows the roster" in clerk.page
    assert submit(clerk, person, room="remote1")
    assert submit(clerk, f"{ROSTER}/1/leave")
    wait_until(lambda: total_delegates(office.meeting()) == 84, PATIENCE)
    meeting = office.meeting()
    assert (meeting.rooms["hall"].presiding, meeting.roles_of(CHAIR)) == ("A2", set())
    assert list(meeting.attendance["B1"]) == ["A5"]
    assert list(meeting.questioning.office_holders) == [CHAIR]
    assert (meeting.agenda, meeting.people["A9"].room) == (agenda, "remote1")
    undo = re.search(r'action="([^"]*undo[^"]*)"', clerk.page)[1]
    assert clerk.fill_in(undo).status_code == 303
    wait_until(lambda: total_delegates(office.meeting()) == 85, PATIENCE)
    assert office.meeting().rooms["hall"].presiding == CHAIR


@pytest.mark.slow
def test_an_opened_session_keeps_its_list_and_its_delegates_their_accounts(office):
    clerk = office.opens(plan(), (CHAIR, OpenSitting(sitting="B1"))).visitor(CLERK)
    assert submit(clerk, f"{ROSTER}/proposal")
    assert "left_open" in submit(clerk, f"{ROSTER}/9/leave", close="A9")
    assert "84 delegates" in clerk.page
    assert "legal record" in clerk.open("/office/sessions/1/people").text
    assert (len(voters(office.meeting())), office.account("A9").closed) == (85, False)


@pytest.mark.slow
def test_a_mandate_ended_at_the_desk_is_a_to_do_until_the_roster_has_it(office):
    ended = CLERK, EndMandate(person="A9", reason="Chuyển công tác")
    script = (CHAIR, OpenSitting(sitting="B1")), ended, (CHAIR, CloseSitting(sitting="B1"))
    clerk = office.opens(plan(), *script).visitor(CLERK)
    assert submit(clerk, f"{ROSTER}/proposal")
    reminder = "Nguyễn Văn A9 left office during a session"
    assert reminder not in clerk.open(ROSTER).text
    clerk.open(f"{ROSTER}/new")
    clerk.fill_in(f"{ROSTER}/new", name="Nguyễn Văn A9")
    clerk.follow(clerk.fill_in(f"{ROSTER}/new", person="A9"))
    leave = re.search(rf"{ROSTER}/\d+/leave", clerk.page)[0]
    assert reminder in clerk.open(ROSTER).text
    assert submit(clerk, leave)
    assert reminder not in clerk.open(ROSTER).text


@pytest.mark.slow
def test_the_proposal_dates_changes_by_the_councils_sessions(office):
    def session(day, term, gone, name="Kỳ họp"):
        stated = replace(plan().session, name=name, starts=day, term=term)
        listed = tuple(one for one in people() if one.id != gone)
        return plan(session=stated, sittings=(), items=(), people=listed)

    office.hub.prepare(session("2024-07-01", "X", "A80"))
    office.hub.prepare(session("2025-07-01", "Khóa X", "A81"))
    office.hub.prepare(session("2025-08-01", "X", "A82", "Họp Thường trực"))
    clerk = office.opens(session("2026-01-02", "XI", "A83")).visitor(CLERK)
    assert f"{ROSTER}/proposal" in clerk.open(ROSTER).text
    assert submit(clerk, f"{ROSTER}/proposal")
    assert "Term XI" in clerk.page
    with office.tables() as engine:
        lists = [serving(engine, day) for day in ("2025-06-30", "2026-01-01", "2026-01-02")]
    assert [{"A80", "A81", "A82", "A83"} - one.keys() for one in lists] == [
        {"A80"},
        {"A81"},
        {"A83"},
    ]


@pytest.mark.slow
def test_the_list_of_sessions_names_their_terms(office):
    earlier = replace(plan().session, name="Kỳ họp thứ 5", term="I (2021-2026)")
    office.hub.prepare(plan(session=earlier))
    later = replace(earlier, name="Kỳ họp thứ nhất", term="II")
    page = office.opens(plan(session=later)).visitor(CLERK).open("/office/prepare").text
    assert "<b>Kỳ họp thứ 5 khóa I</b>" in page
    assert "Kỳ họp thứ nhất khóa II" in page
