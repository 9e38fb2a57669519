"""Every text of an event or an export has a decision, and what has none stays in."""

from collections.abc import Iterator

import pytest
from msgspec import inspect

from hub.meeting.base import Event
from hub.meeting.registry import EVENTS
from hub.meeting.sitting.sittings import SittingResumed
from hub.record import may_leave as listing
from hub.record.may_leave import may_leave, only_listed
from hub.record.shapes import Export

DECIDED = listing.EVENTS | listing.PARTS_OF_EVENTS | listing.RECORDS
WITHOUT_WORDS = (
    *(inspect.IntType, inspect.FloatType, inspect.BoolType, inspect.NoneType),
    inspect.EnumType,
)


def leaves_of(kind: inspect.Type) -> Iterator[inspect.Type]:
    """Yield the types inside unions and collections."""
    match kind:
        case inspect.UnionType(types=parts) | inspect.TupleType(item_types=parts):
            pass
        case inspect.DictType():
            parts = (kind.key_type, kind.value_type)
        case inspect.CollectionType():
            parts = (kind.item_type,)
        case _:
            yield kind
            return
    for part in parts:
        yield from leaves_of(part)


def texts_of(struct: inspect.StructType, within: tuple[type, ...] = ()) -> set[str]:
    """Return the fields that can hold text."""

    def has_text(kind: inspect.Type) -> bool:
        if isinstance(kind, inspect.StructType):
            return kind.cls in within or bool(texts_of(kind, (*within, kind.cls)))
        return not isinstance(kind, WITHOUT_WORDS)

    return {field.name for field in struct.fields if any(map(has_text, leaves_of(field.type)))}


def test_every_event_has_a_decision() -> None:
    decided = sorted([*listing.EVENTS, *listing.EVENTS_THAT_STAY])
    assert decided == sorted(event.__name__ for event in EVENTS), "see hub/record/may_leave.py"


def test_every_text_that_could_leave_has_a_decision() -> None:
    kinds = (Export, *(event for event in EVENTS if event.__name__ in listing.EVENTS))
    waiting, seen, texts = list(inspect.multi_type_info(kinds)), {}, {}
    while waiting:
        struct = waiting.pop()
        name = struct.cls.__name__
        assert seen.setdefault(name, struct.cls) is struct.cls, f"two structs are called {name}"
        if name in texts or not (texts_of(struct) or name in listing.EVENTS):
            continue
        texts[name] = texts_of(struct)
        leaving = (field for field in struct.fields if field.name in DECIDED.get(name, "").split())
        inner = (kind for field in leaving for kind in leaves_of(field.type))
        waiting += (kind for kind in inner if isinstance(kind, inspect.StructType))
    decided = {name: set(fields.replace("-", "").split()) for name, fields in DECIDED.items()}
    assert decided == texts, "see hub/record/may_leave.py"


def test_a_new_kind_and_a_new_field_stay_in(monkeypatch: pytest.MonkeyPatch) -> None:
    class Whispered(Event, frozen=True):
        sitting: str
        times: int = 2
        words: tuple[str, ...] = ()

    assert may_leave(SittingResumed(sitting="B1"))
    assert not may_leave(Whispered(sitting=""))
    monkeypatch.setitem(listing.EVENTS, "Whispered", "sitting")
    monkeypatch.setitem(listing._LISTED, "Whispered", frozenset({"sitting"}))
    said = Whispered(sitting="B1", words=("Tôi bị ốm",))
    assert (may_leave(said), only_listed(said)) == (False, Whispered(sitting="B1"))
    assert may_leave(only_listed(said))
