"""A suspended delegate has no rights, and counts in the total only if the council says so."""

import pytest
from msgspec.structs import replace

from hub.meeting.base import HUB_ACTOR
from hub.meeting.kinds import AttendanceKind, Choice, Form, RequestKind
from hub.meeting.people import Person, Role
from hub.meeting.rules.settings import Settings
from hub.meeting.sitting.attendance import CheckIn, CheckInCard, RecordAttendance, total_delegates
from hub.meeting.sitting.membership import AddPerson, ChangePerson, EndMandate, people_part
from hub.meeting.sitting.roll import attendance_part
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.sitting.sittings import CloseSitting
from hub.meeting.sitting.suspensions import RecordSuspensions
from hub.meeting.speaking.availability import is_away
from hub.meeting.speaking.floor import GiveFloor, GiveFloorTo
from hub.meeting.speaking.microphones import ApproveMicrophone, heard
from hub.meeting.speaking.speakers import AskFor
from hub.meeting.state.host_state import Body, BodyKind, Host
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.corrections import ConfirmCorrection, EnterCorrection
from hub.meeting.votes.secret_ballots import DropSecretBallot
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from hub.meeting.votes.votes import frozen_of
from tests.hub.meeting.pieces import opened
from tests.hub.meeting.sentences import CHAIR, CLERK, DELEGATES, Sitting85, people, plan
from tests.hub.meeting.voting import Voting


def fifty(**settings):
    listed = tuple(one for one in people() if one.id in (*DELEGATES[:50], CLERK, "admin"))
    return opened(plan(people=listed, settings=Settings(**settings)))


def suspended(*who, left=()):
    return HUB_ACTOR, RecordSuspensions(people=who, left=left)


def present(who, sitting="B1"):
    return CLERK, RecordAttendance(sitting=sitting, people=who, kind=AttendanceKind.PRESENT)


def open_vote(world):
    vote = world.meeting.next_id
    world.given((CHAIR, PrepareVote(title="Nghị quyết")), (CHAIR, OpenVote(vote=vote)))
    return vote


@pytest.mark.parametrize(
    ("counted", "count", "total", "quorum", "majority"),
    [(True, 1, 50, 34, 26), (True, 2, 50, 34, 26), (False, 1, 49, 33, 25), (False, 2, 48, 32, 25)],
)
def test_the_setting_decides_quorum_and_majority(counted, count, total, quorum, majority):
    world = fifty(suspended_in_total=counted).given(suspended(*("A50", "A49")[:count]))
    roll = attendance_part(world.given(present(DELEGATES[: quorum - 1])).meeting)
    assert (roll.total, roll.needed, roll.quorate) == (total, quorum, False)
    assert roll.absent == 50 - count - (quorum - 1)
    assert attendance_part(world.given(present((DELEGATES[quorum - 1],))).meeting).quorate
    vote = open_vote(world)
    frozen = frozen_of(world.meeting.votes[vote])
    assert (frozen.total, frozen.needed) == (total, majority)


@pytest.mark.parametrize(("counted", "total"), [(True, 52), (False, 51)])
def test_the_setting_also_applies_to_a_total_of_the_elected(counted, total):
    world = fifty(suspended_in_total=counted, total_counts="elected", elected_total=52)
    assert total_delegates(world.given(suspended("A9")).meeting) == total


def test_an_open_vote_keeps_its_base_but_takes_no_ballot_from_the_suspended():
    world = fifty(suspended_in_total=False).given(present(DELEGATES[:40]))
    vote = open_vote(world)
    world.given(suspended("A9", "A10"))
    world.refused("A9", CastBallot(vote=vote, choice=Choice.FOR), "delegate_suspended")
    frozen = frozen_of(world.meeting.votes[vote])
    assert (frozen.total, frozen.needed, total_delegates(world.meeting)) == (50, 26, 48)


def test_nobody_but_the_hub_lets_the_suspended_take_part():
    world = fifty().given(suspended("A9")).refused(*suspended("A9", CLERK), "nothing_changed")
    person = world.meeting.people["A9"]
    back = replace(person, mandate=True, roles=(Role.DELEGATE,), suspended=None)
    for who, command in (
        ("A9", CheckIn(sitting="B1")),
        (CLERK, CheckInCard(sitting="B1", person="A9")),
        present(("A9",)),
        (CLERK, ChangePerson(was=person, person=back, reason="x")),
        (CLERK, EndMandate(person="A9", reason="x")),
        (CLERK, AddPerson(person=Person(id="X", name="X", suspended=(Role.DELEGATE,)))),
    ):
        world.refused(who, command, "delegate_suspended")
    assert is_away(world.meeting, "A9")
    world.given((CLERK, ChangePerson(was=person, person=replace(person, title="Ông"))))
    assert world.meeting.people["A9"].suspended == (Role.DELEGATE,)


def test_between_sittings_one_is_reinstated_and_one_loses_the_mandate():
    world = fifty()
    before = world.meeting.people["A2"]
    world.given(present(("A2",)), (CHAIR, CloseSitting(sitting="B1")), suspended("A2", "A9"))
    world.given((CHAIR, OpenSitting(sitting="B2")))
    assert (world.meeting.sittings["B2"].total, world.meeting.leavers) == (50, set())
    world.given(suspended(left=("A9",)), ("A2", CheckIn(sitting="B2")))
    assert world.meeting.people["A2"] == before
    assert (total_delegates(world.meeting), world.meeting.leavers) == (49, {"A9"})


def test_the_chair_passes_to_a_vice_chair_who_is_here():
    world = fifty().given(present(("A3",)), suspended(CHAIR))
    assert world.meeting.rooms["hall"].presiding == "A3"
    world.given(suspended(CHAIR, "A2", "A3"))
    assert world.meeting.roles_of("A3") == set()


@pytest.mark.parametrize(("counted", "total", "quorum"), [(True, 4, 3), (False, 3, 2)])
def test_a_committee_counts_as_the_council_has_said(counted, total, quorum):
    members = DELEGATES[:4]
    body = Body(
        kind=BodyKind.COMMITTEE, unit=1, name="Ban", members=members, suspended_in_total=counted
    )
    listed = tuple(one for one in people() if one.id in (*members, "admin"))
    guest = Person(id="A9", name="A9", roles=(Role.INVITEE,))
    host = Host(bodies=(body,), questioners=("A9",))
    world = Sitting85(plan(people=(*listed, guest), host=host)).given(suspended("A4", "A9"))
    roll = attendance_part(world.meeting)
    assert (roll.total, roll.needed, world.meeting.roles_of("A9")) == (total, quorum, set())
    assert world.given(suspended()).meeting.people["A9"] == guest


def test_a_committee_whose_only_head_is_suspended_is_chaired_by_a_member():
    members = (CHAIR, "A5", "A6")
    body = Body(kind=BodyKind.COMMITTEE, unit=1, name="Ban", members=members, heads=(CHAIR,))
    listed = tuple(one for one in people() if one.id in (*members, "admin"))
    world = Sitting85(plan(people=listed, host=Host(bodies=(body,)))).on_the_day()
    world.given(("A6", CheckIn(sitting="B1")), suspended(CHAIR))
    assert {Role.PRESIDING, Role.PRESIDIUM} <= world.meeting.roles_of("A6")


def test_the_suspended_lose_the_floor_and_their_microphones():
    world = fifty().given(present(DELEGATES[:40]), (CHAIR, GiveFloorTo(person="A9")))
    world.given(*((CHAIR, ApproveMicrophone(person=who)) for who in ("A10", "A11")))
    request = world.meeting.next_id
    world.given((CLERK, AskFor(person="A12", kind=RequestKind.POINT_OF_ORDER)))
    world.given(suspended("A9", "A10", "A12"))
    assert heard(world.meeting, "hall") == ("A11",)
    world.refused(CHAIR, GiveFloorTo(person="A9"), "delegate_suspended")
    world.refused(CHAIR, GiveFloor(request=request), "delegate_suspended")
    shown = people_part(world.meeting).people
    assert (shown["A9"].suspended, shown["A11"].suspended) == (True, None)


def test_an_earlier_ballot_stands_but_the_desk_enters_none_for_the_suspended():
    voting = Voting().here(DELEGATES[:80]).opened().pressed(["A9"])
    entry = EnterCorrection(vote=voting.vote_id, person="A10", choice=Choice.FOR, reason="Hỏng máy")
    correction = voting.meeting.next_id
    voting.given((CLERK, entry), suspended("A9", "A10", "A11"))
    confirm = ConfirmCorrection(vote=voting.vote_id, correction=correction)
    voting.refused(CHAIR, confirm, "delegate_suspended")
    voting.refused(CLERK, replace(entry, person="A11"), "delegate_suspended")
    assert voting.closed().vote.tally.in_favour == 1


def test_the_secret_box_takes_no_ballot_from_the_suspended():
    voting = Voting().here(DELEGATES[:80]).opened(Form.SECRET).given(suspended("A9"))
    ballot = DropSecretBallot(vote=voting.vote_id, choice=Choice.FOR)
    voting.refused("A9", ballot, "delegate_suspended")


def test_a_suspension_that_costs_the_quorum_halts_the_vote():
    voting = Voting().here(DELEGATES[:57]).opened().given(suspended("A9"))
    assert (voting.vote.halt.present, voting.vote.halt.needed) == (56, 57)


def test_a_suspension_applies_in_the_councils_own_bodies_only():
    hosts = {kind: Host(bodies=(Body(kind=kind, unit=1, name="X"),)) for kind in BodyKind}
    outside = {kind for kind, host in hosts.items() if not host.is_councils}
    assert outside == {BodyKind.OFFICE, BodyKind.DELEGATION}
