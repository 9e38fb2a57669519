"""A listed role ends with the duty, post or mandate that it came from."""

from msgspec.structs import replace

from hub.meeting.base import CommandContext
from hub.meeting.people import Role
from hub.meeting.sitting.lapses import Departures, Origins
from hub.meeting.sitting.outline import Outline
from hub.meeting.sitting.schedule import Schedule
from hub.meeting.state.host_state import Body, BodyKind, BodyRules, Host
from tests.hub.meeting.sentences import CHAIR, CLERK, SECRETARY, Sitting85
from tests.hub.meeting.sitting.schedule_helpers import NOW, day, stored
from tests.hub.meeting.sitting.stored import HELD, session_on

CLERKS = frozenset({Role.CLERK})
LEADS = {Role.PRESIDING, Role.PRESIDIUM}
OPEN_TERM = "9999-12-31"
OLD, LAST = (stored(session_on(day(ahead)), *HELD) for ahead in (-90, -9))
RUNNING, COMING = stored(session_on(day(0)), HELD[0]), stored(session_on(day(9)))


def roles(person: str, *outlines: Outline, **departures) -> list[frozenset[Role]]:
    """Return a person's roles in each meeting, and then those on the council."""
    schedule = Schedule(dict(enumerate(outlines, 1)), NOW, Departures(**departures))
    listed = [schedule.roles_in(person, number) for number in schedule.outlines]
    return [*listed, schedule.council_roles(person)]


def meeting_of(outline: Outline, *, questioners=(), **rules) -> Outline:
    """Make it the meeting of a committee that the chair heads, with the member A5."""
    body = Body(kind=BodyKind.COMMITTEE, unit=1, name="Ban", members=(CHAIR, "A5"), heads=(CHAIR,))
    host = Host(bodies=(replace(body, rules=BodyRules(**rules)),), questioners=questioners)
    leader = outline.roles[CHAIR] | {Role.SECRETARY}
    return replace(outline, host=host, roles=outline.roles | {CHAIR: leader})


def test_a_role_that_rests_on_a_duty_holds_only_with_it() -> None:
    copied = [
        replace(it, origins=Origins(by_duty={CLERK: CLERKS})) for it in (LAST, RUNNING, COMING)
    ]
    outlines = (*copied, meeting_of(RUNNING))
    assert roles(CLERK, *outlines) == [set()] * 5
    schedule = Schedule(dict(enumerate(outlines, 1)), NOW)
    assert [schedule.listed_roles(CLERK, number, CLERKS) for number in range(1, 5)] == [CLERKS] * 4
    assert schedule.lapsed(CLERK, 2, CLERKS) == set()
    assert schedule.lapsed(CLERK, 2) == CLERKS
    assert schedule.doubtful_roles() == {}
    assert schedule.ended(CLERK, 9) == set()
    assert roles(CLERK, COMING) == [CLERKS, CLERKS]


def test_an_older_releases_role_without_a_duty_lasts_only_in_a_sitting_under_way() -> None:
    origins = Origins(by_duty={CLERK: CLERKS}, doubtful={CLERK: CLERKS})
    old, running, coming = (replace(it, origins=origins) for it in (OLD, RUNNING, COMING))
    found = roles(CLERK, old, running, coming, meeting_of(RUNNING), meeting_of(COMING))
    assert found == [set(), CLERKS, set(), CLERKS, set(), set()]
    assert Schedule({1: old, 2: coming}, NOW).doubtful_roles() == {CLERK: CLERKS}
    assert Schedule({1: old, 2: COMING}, NOW).doubtful_roles() == {}


def test_a_lapsed_role_sends_no_command() -> None:
    meeting = Sitting85().meeting
    assert CommandContext(CLERK, 0, lapsed=CLERKS).roles(meeting) == set()
    assert CommandContext(CLERK, 0, lapsed=CLERKS, standing=CLERKS).roles(meeting) == CLERKS


def test_a_mandate_that_has_ended_gives_nothing_but_a_later_terms_list_stands() -> None:
    outlines = OLD, RUNNING, meeting_of(LAST)
    assert roles("A5", *outlines, delegates={"A5": OPEN_TERM}) == [set()] * 4
    assert roles("A5", RUNNING, delegates={"A5": day(-1)}) == [{Role.DELEGATE}] * 2
    asking = meeting_of(LAST, questioners=("A6",))
    assert roles("A6", asking, delegates={"A6": OPEN_TERM})[0] == set()


def test_a_relieved_chair_only_finishes_the_last_session() -> None:
    member = {Role.DELEGATE}
    relieved = {"leaders": frozenset({CHAIR, "A2"})}
    assert roles(CHAIR, OLD, LAST, COMING, **relieved) == [member, member | LEADS, member, member]
    assert roles(CHAIR, RUNNING, **relieved) == [member | LEADS, member]
    assert roles("A2", RUNNING, **relieved) == [member, member]


def test_the_outgoing_chair_still_leads_and_signs() -> None:
    left = {"delegates": {CHAIR: day(-1)}, "outgoing": frozenset({CHAIR})}
    assert roles(CHAIR, OLD, LAST, **left) == [set(), LEADS, LEADS]


def test_staff_roles_end_with_the_last_post_unless_they_were_given_later() -> None:
    given = replace(COMING, origins=Origins(given_at={CLERK: {Role.CLERK: 5}}))
    assert roles(CLERK, RUNNING, given, staff={CLERK: 6}) == [set()] * 3
    assert roles(CLERK, given, staff={CLERK: 4}) == [CLERKS, CLERKS]
    signs = {Role.SECRETARY}
    assert roles(SECRETARY, LAST, COMING, secretaries={SECRETARY: 1}) == [signs, set(), set()]
    assert roles(SECRETARY, LAST, staff={SECRETARY: 1}) == [set(), set()]


def test_a_bodys_meetings_close_for_who_has_left_it() -> None:
    held, running = meeting_of(LAST), meeting_of(RUNNING)
    empty = {"members": {"committee:1": frozenset()}}
    assert roles("A5", held, running, **empty)[:2] == [set(), set()]
    assert roles(CHAIR, held, running, **empty)[:2] == [set(), LEADS]
    demoted = {"heads": {"committee:1": frozenset({"A5"})}}
    assert roles(CHAIR, held, **demoted)[0] == {Role.DELEGATE}
    assert roles(CHAIR, meeting_of(LAST, secretary=CHAIR), **demoted)[0] == {
        Role.DELEGATE,
        Role.SECRETARY,
    }
    assert roles(CHAIR, meeting_of(LAST, any_member_chairs=True), **demoted)[0] > LEADS
