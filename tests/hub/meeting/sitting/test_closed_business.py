"""What is closed business, and who was shut out of it."""

import pytest
from msgspec.structs import replace

from hub.meeting.agenda.agenda import FinishItem, StartItem
from hub.meeting.agenda.insertion import InsertItem
from hub.meeting.agenda.programme import ChangeItem
from hub.meeting.base import SECOND
from hub.meeting.people import Role
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.closed_business import (
    as_known,
    closed_business,
    every_period,
    heard_now,
    missed_by,
)
from hub.meeting.sitting.home import AttendFromHome
from hub.meeting.sitting.sittings import CloseSitting
from hub.meeting.speaking.floor import GiveFloorTo
from hub.meeting.state.host_state import Note, NoteKind
from hub.meeting.state.meeting import Item
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import AnnulVote, DeclareResult
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.hub.record.records import Recorded

SHUT, OPEN = (DecidePrivacy(sitting="B1", closed=it, reason="Mật") for it in (True, False))
START, FINISH, SPEAK = StartItem(item="3"), FinishItem(item="3"), GiveFloorTo(person="A5")
ADD = InsertItem(item_id="x", title="Thêm", reason="Gấp")


def sitting(*commands, **settings):
    record = Recorded(**settings)
    record.opened()
    record.ask(CHAIR, *commands)
    return record


def closed(record):
    return closed_business(record.meeting, every_period(record.meeting))


def with_items(meeting, *items):
    added = {item.id: item for item in items}
    agenda = (*(key for key in meeting.agenda if key not in added), *added)
    return replace(meeting, items=meeting.items | added, agenda=agenda)


@pytest.mark.parametrize("first", [(START, SHUT), (SHUT, START)])
def test_a_private_decision_closes_an_item_until_a_public_vote(first):
    record = sitting(*first)
    assert heard_now(record.meeting) == {"3"}
    record.over(vote := record.voting(item="3"))
    record.ask(CHAIR, OPEN, SPEAK)
    assert (set(closed(record).items), heard_now(record.meeting)) == ({"3"}, set())
    assert not closed(record).unnamed
    record.ask(CHAIR, AnnulVote(vote=vote, reason="Nhầm"))
    record.voting(item="3")
    assert not closed(record).items


def test_a_vote_that_is_declared_after_the_doors_open_stays_closed():
    record = sitting(START, SHUT)
    record.ask(CHAIR, CloseVote(vote=(vote := record.voting(item="3"))), OPEN)
    record.ask(CHAIR, DeclareResult(vote=vote))
    assert (set(closed(record).items), len(closed(record).times)) == ({"3"}, 1)


@pytest.mark.parametrize(
    ("commands", "items", "unnamed"),
    [
        ((START, SHUT, SPEAK, OPEN), {"3"}, set()),
        ((START, SHUT, FINISH, OPEN), {"3"}, set()),
        ((START, SHUT, OPEN), set(), set()),
        ((START, SHUT, StartItem(item="2"), OPEN), {"2"}, {"2"}),
        ((SHUT, START, OPEN, SPEAK), set(), set()),
        ((SHUT, ADD, OPEN), {"x"}, {"x"}),
        ((SHUT, ADD, OPEN, StartItem(item="x")), set(), set()),
    ],
)
def test_an_item_is_closed_from_a_private_hearing_to_a_public_one(commands, items, unnamed):
    found = closed(sitting(*commands))
    assert (set(found.items), found.unnamed) == (set(items), set(unnamed))


def test_a_debate_without_events_counts_by_its_length():
    record = sitting(START, SHUT)
    record.now += 600 * SECOND
    record.ask(CHAIR, StartItem(item="2"), OPEN)
    assert set(closed(record).items) == {"2", "3"}


def test_what_was_decided_in_public_stays_open():
    record = sitting(START)
    record.over(record.voting(item="3"))
    record.ask(CHAIR, SHUT, SPEAK, OPEN)
    assert not closed(record).items


def test_a_wholly_closed_sitting_keeps_its_unstarted_items():
    record = Recorded()
    record.opened(closed=True)
    record.ask(CHAIR, CloseSitting(sitting="B1"))
    assert closed(record).unnamed == {"1", "2", "3"}
    assert not closed_business(record.meeting, missed_by(record.meeting, "A5")).items


def test_a_heading_and_the_parts_of_an_item_follow_it():
    meeting = sitting(SHUT, START).meeting
    heading, part = Item(id="h", title="Mục"), Item(id="p", title="Phần", parent="3")
    meeting = with_items(meeting, heading, replace(meeting.items["3"], parent="h"), part)
    found = closed_business(meeting, every_period(meeting))
    assert (set(found.items), found.unnamed) == ({"h", "3", "p"}, {"3", "p"})
    assert found.on_paper == {"h", "3"}


def test_a_note_is_closed_if_it_was_written_after_its_item_closed():
    record = sitting(START)
    before = Note(
        id="1", kind=NoteKind.CONCLUSION, text="", item="3", version=record.meeting.number
    )
    record.ask(CHAIR, SHUT, SPEAK, OPEN)
    after = replace(before, version=record.meeting.number + 1)
    covered = map(closed(record).covers, (before, after, replace(after, item="2")))
    assert list(covered) == [False, True, False]


def test_a_note_in_private_on_the_running_item_closes_it():
    meeting = sitting(START, SHUT, OPEN).meeting
    (veil,) = meeting.privacy.veils
    note = Note(id="1", kind=NoteKind.CONCLUSION, text="", item="3", version=veil.after.number)
    veil = veil._replace(after=replace(veil.after, notes={"1": note}))
    meeting = replace(meeting, privacy=meeting.privacy._replace(veils=(veil,)))
    assert set(closed_business(meeting, every_period(meeting)).items) == {"3"}


def test_who_was_shut_out_depends_on_role_and_place_at_the_time():
    record = sitting()
    record.ask(CLERK, AttendFromHome(person="A6"))
    record.ask(CHAIR, SHUT, ChangeItem(item="3", title="Tên kín", reason="Sửa"), OPEN)
    record.ask(CLERK, AttendFromHome(person="A6", home=False), AttendFromHome(person="A5"))
    meeting = record.meeting
    people = ("A1", "A5", "A6", "A75", "A85", "C1", "I1", "O1", "admin", "stranger")
    missed = {person: missed_by(meeting, person) for person in people}
    assert [it for it in people if not missed[it]] == ["A1", "A5", "A75", "C1"]
    assert not missed_by(meeting, "stranger", {Role.CLERK})
    titles = [as_known(meeting, missed[it]).items["3"].title for it in ("A5", "A6")]
    assert titles == ["Tên kín", "Biểu quyết"]


def test_the_settings_may_admit_guests_and_remote_rooms():
    meeting = sitting(SHUT, closed_stops_invitees=False, closed_stops_remote=False).meeting
    assert [it for it in ("I1", "A85", "O1") if missed_by(meeting, it)] == ["O1"]
