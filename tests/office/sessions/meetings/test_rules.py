"""Who is on a meeting's list, and what survives a change of its plan."""

from datetime import datetime

import pytest
from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.people import Person, Role
from hub.meeting.sitting.attendance import CheckIn
from hub.meeting.sitting.membership import AddPerson
from hub.meeting.sitting.outline import Outline, outline_of
from hub.meeting.state.host_state import Host
from hub.meeting.state.meeting import Item
from office.sessions.meetings import rules
from office.sessions.meetings.rules import Guest, MeetingDraft
from tests.hub.meeting.hosted import DIRECTORY, body, hosted
from tests.hub.meeting.sentences import CLERK, Sitting85

SUBSTITUTE = Guest(person="A9", represents="A3")


def test_who_may_chair() -> None:
    assert rules.choose_chair(Host(bodies=(body(), body(8, 9))), "") == "A1"
    assert rules.choose_chair(Host(bodies=(body(any_member_chairs=True),)), "A3") == "A3"
    assert rules.choose_chair(Host(instant=True, organizer="A5"), "") == "A5"
    with pytest.raises(UserError, match="may_not_chair"):
        rules.choose_chair(Host(bodies=(body(),)), "A3")
    with pytest.raises(UserError, match="no_members"):
        rules.choose_chair(Host(bodies=(body(1, 0),)), "")


def test_an_invited_member_stays_a_member() -> None:
    host = Host(bodies=(body(1, 3),))
    people = rules.list_people(host, "A1", [Guest(person="A3"), SUBSTITUTE], [], DIRECTORY)
    assert [person.roles for person in people[2:]] == [(Role.DELEGATE,), (Role.BEHALF,)]
    with pytest.raises(UserError, match="unknown_person"):
        rules.list_people(replace(host, secretary="Z"), "A1", [], [], DIRECTORY)
    with pytest.raises(UserError, match="no_substitutes"):
        rules.list_people(
            Host(bodies=(body(substitutes=False),)), "A1", [SUBSTITUTE], [], DIRECTORY
        )


def test_items_keep_their_ids() -> None:
    items = rules.number_items(["Mới", Item(id="4", title="Cũ")], "B1")
    assert [item.id for item in items] == ["5", "4"]


def test_the_front_is_found_by_its_name() -> None:
    units = {"Sở Y tế": "department", "UBMTTQ xã": "department"}
    assert rules.standing_invitees(units) == ("Ủy ban nhân dân", "UBMTTQ xã")


def test_a_leaver_neither_chairs_nor_organizes() -> None:
    draft = MeetingDraft(
        bodies=(), starts=datetime(2027, 1, 5), chair="A1", secretary="A1", guests=(SUBSTITUTE,)
    )
    now = Host(bodies=(body(2, substitutes=False),))
    organizer, draft = rules.without_leavers(draft, hosted(body()).host, now)
    assert (organizer, draft.chair, draft.secretary, draft.guests) == ("A2", "A2", "", ())


def test_a_meeting_is_outdated_by_members_and_clerks() -> None:
    outline = outline_of(Sitting85(hosted(body())).meeting)
    assert not rules.is_outdated(outline, {body().key: body()}, [CLERK])
    assert rules.is_outdated(outline, {body().key: body(1, 6)}, [CLERK])
    assert rules.is_outdated(outline, {body().key: body()}, ["C2"])
    assert rules.is_outdated(outline, {body().key: body()}, [])


def test_a_new_plan_keeps_rooms_and_observers_but_no_leaver() -> None:
    observer = Person(id="Q", name="Q", roles=(Role.OBSERVER,), room="remote1")
    room = Sitting85(hosted(body())).on_the_day()
    room.given(("A7", CheckIn(sitting="B1")), (CLERK, AddPerson(person=observer)))
    plan = hosted(body(1, 5))
    plan = replace(plan, rooms=plan.rooms[:1], sittings=plan.sittings[:1])
    meeting = Sitting85(rules.keep_arrangements(plan, room.meeting)).meeting
    assert meeting.people["Q"] == observer
    assert not {"A6", "A7"} & meeting.people.keys()
    assert list(meeting.sittings) == ["B1", "B2"]


def test_an_invited_body_is_represented_by_its_usual_guest_or_by_a_title() -> None:
    host = Host(invited=("Sở Tài chính", "Sở Y tế", "Ủy ban nhân dân"))
    outline = Outline(host=host, roles={"A9": frozenset()}, guests=("Lê Ba, Phó Chủ tịch UBND",))
    usual = {"Sở Tài chính": Guest(person="A9"), "Sở Y tế": Guest(person="A8")}
    assert rules.represented_bodies(outline, usual) == ["Sở Tài chính", "Ủy ban nhân dân"]
    assert rules.without_substitutes([SUBSTITUTE, usual["Sở Y tế"]]) == (usual["Sở Y tế"],)
