"""The leak test plants a mark in every free text that the hub accepts or records."""

from datetime import date

from msgspec import Struct
from msgspec.structs import replace

from hub.batch import EMPTY_CHECKPOINT, Batch
from hub.meeting.base import HUB_ACTOR, Command
from hub.meeting.registry import COMMANDS, EVENTS, decode_event
from hub.meeting.sitting.session import Plan, PlanSession
from hub.meeting.state.host_state import Body, BodyKind, Host
from office.kit.citizen_words import Fate, declarations
from tests.hub.meeting.sentences import START
from tests.hub.record.records import Recorded
from tests.office.public.publishing.crawling import unpacked
from tests.office.public.publishing.marked import GOES, Scene
from tests.office.public.publishing.marks.files import marked_file
from tests.office.public.publishing.marks.planting import (
    hub_fields,
    marked_fields,
    marks_in,
    with_marks,
)
from tests.office.public.publishing.marks.sittings import VOTERS, Script, session_plan

PLAN = session_plan(date(2026, 11, 30))
NEVER_TYPED = {
    "Caller.name": "the hub copies it from the person",
    "LostVote.title": "the hub copies it from the vote",
    "GoOnWithOneCopy.reason": "it needs a standby database; RecordCopies records the same event",
}


class Rehearsal(Script):
    """Plays the script without a hub, and notes which fields have a mark in which scene."""

    def __init__(self, plan: Plan, marked: dict[Scene, set[str]]) -> None:
        self.journal, self.marked = Recorded.__new__(Recorded), marked
        self.journal.batch, self.journal.now = Batch(EMPTY_CHECKPOINT, {}), START
        self.ask(HUB_ACTOR, PlanSession(plan=plan))

    @property
    def meeting(self):
        return self.journal.meeting

    def record(self, who: str, command: Command) -> None:
        known = len(self.journal.rows)
        self.journal.ask(who, command)
        events = tuple(decode_event(row.body) for row in self.journal.rows[known:])
        self.marked.setdefault(self.scene, set()).update(marked_fields((command, *events)))


def test_every_free_text_of_the_hub_is_planted_in_every_scene():
    """Send a new command or field in `marks/sittings.py`, or list a new key in `HUB_KEYS`."""
    marked = {}
    Rehearsal(PLAN, marked).hold_session()
    body = Body(kind=BodyKind.COMMITTEE, unit=1, name="Ban", members=VOTERS, heads=VOTERS[:1])
    host = Host(bodies=(body,), online=True)
    items = tuple(it for it in PLAN.items if it.id.endswith(("-ns", "het")))
    Rehearsal(replace(PLAN, host=host, items=items), marked).hold_committee()
    fields = hub_fields(*COMMANDS, *EVENTS) - NEVER_TYPED.keys()
    # A plan is made before the doors close, and only a closed sitting has a reason.
    planned = hub_fields(Plan)
    doors = {"DecidePrivacy.reason", "PrivacyDecided.reason"}
    assert fields - marked[Scene.OPEN] == doors
    assert fields - planned - (marked[Scene.DOORS_FIRST] & marked[Scene.ITEM_FIRST]) == set()


def test_a_new_field_is_found_and_marked():
    class Line(Struct):
        item: str
        remark: str | None

    class Remark(Struct):
        lines: tuple[Line, ...]

    assert hub_fields(Remark) == {"Line.remark"}
    marked = with_marks(Remark((Line("1", "Ý kiến"),)), Scene.OPEN)
    assert list(marked_fields(marked)) == ["Line.remark"]


def test_the_reader_finds_every_mark_of_a_file():
    """So where a photo's metadata is not seen, it was removed."""
    of_a_photo = {"gps", "artist", "xmp", "comment"}
    for suffix, more in (("jpg", ()), ("pdf", ("text", "author")), ("docx", ("text", "author"))):
        found = marks_in(unpacked(marked_file("upload", suffix)[1]))
        assert {it.field.partition(":")[2] for it in found} == {*of_a_photo, *more}


def test_nothing_that_is_a_senders_own_is_declared_to_leave():
    own = declarations(Fate.DELETED, Fate.BLANKED)
    columns = {f"{it.key.table.name}.{name}" for it in own for name in it.names}
    assert columns.isdisjoint(field for goes in GOES for field in goes.fields.split())
