"""Which stored session a file is of, and what of it has changed."""

import pytest
from msgspec.structs import replace

from hub.meeting.state.meeting import Item, Session
from office.kit.tabular.review import Decisions
from office.sessions.session.importing.changes import changes
from office.sessions.session.importing.defaults import with_item_ids
from office.sessions.session.importing.differences import differences
from office.sessions.session.importing.placement import is_same
from office.sessions.session.importing.state import ImportState, read, with_doubts
from office.sessions.session.matching.rules import Doubt
from tests.hub.meeting.sentences import plan
from tests.office.sessions.session.importing.rules_helpers import stored

THIRD = Session(name="Kỳ họp thứ 3", council="HĐND tỉnh Mẫu", term="X (2021-2026)", number="3")


@pytest.mark.parametrize(
    ("other", "same"),
    [
        (replace(THIRD, name="Giữa năm", council="Hội đồng nhân dân TỈNH MẪU", term="X"), True),
        (Session(name="KỲ HỌP THỨ 03"), True),
        (replace(THIRD, term="XI"), False),
        (replace(THIRD, number="30"), False),
        (replace(THIRD, council="HĐND xã Mẫu"), False),
        (Session(), False),
    ],
)
def test_a_session_is_known_by_its_number_else_by_its_name(other: Session, same: bool) -> None:
    assert is_same(THIRD, other) is same


@pytest.mark.parametrize(
    ("old", "new", "told"),
    [
        ("a,b,c", "x,a,b,c", {"Items added: 1": ["x"]}),
        ("a,b,c", "b,c,a", {"Items moved: 1": ["a: 1 → 3"]}),
        ("a,nghỉ,b,nghỉ", "a,b,nghỉ", {"Items gone: 1": ["nghỉ"]}),
        ("a,b", "a,x", {"Items added: 1": ["x"], "Items gone: 1": ["b"]}),
        ("a,b c", "a,b c d", {"Items changed: 1": ["b c d · Item: b c → b c d"]}),
    ],
)
def test_only_what_changed_in_the_programme_is_told(
    old: str, new: str, told: dict[str, list[str]]
) -> None:
    was, now = (
        plan(items=tuple(Item(id=f"i{at}", title=it) for at, it in enumerate(titles.split(","))))
        for titles in (old, new)
    )
    assert changes(differences(stored(was), now), stored(was), now, "en") == told


def test_an_item_put_in_front_takes_no_other_items_id() -> None:
    before = stored(plan(items=(Item(id="i1", title="a"),)))
    longer = plan(items=(Item(id="i1", title="x"), Item(id="i2", title="a", parent="i1")))
    kept = with_item_ids(longer, before).items
    assert kept == (Item(id="i0-1", title="x"), Item(id="i1", title="a", parent="i0-1"))


def test_an_answer_follows_its_person_when_rows_shift() -> None:
    def doubts(*names: str) -> tuple[Doubt, ...]:
        return tuple(Doubt(str(at), f"{name} {at}", (), name) for at, name in enumerate(names))

    files, placed = read((), (), Decisions(), {}, None)
    work = ImportState(files=files, decisions=Decisions(), wanted=None, placed=placed)
    work = replace(work, doubts=doubts("An", "Bình"), who={"0": "", "1": "A7"})
    assert with_doubts(work, doubts("Bình", "Chi")).who == {"0": "A7"}


def test_a_change_that_has_no_line_of_its_own_is_still_told() -> None:
    was = plan()
    now = replace(was, sittings=tuple(replace(one, closed=True) for one in was.sittings))
    assert list(changes(differences(stored(was), now), stored(was), now, "en")) == ["Also changed"]
