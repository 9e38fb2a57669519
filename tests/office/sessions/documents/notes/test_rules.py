"""Edits that come twice, late, or from two devices."""

from itertools import permutations

from office.sessions.documents.notes.rules import WRITERS, outcome
from office.sessions.documents.notes.shapes import Edit, Note, Saved


def edit(stamp: str, text: str | None, base: str = "", **more: list) -> Edit:
    writer, step = stamp.split(".")
    note = None if text is None else Note("text", 1, 0, text, **more)
    return Edit("n", 1, writer, int(step), base, note)


def after(*edits: Edit) -> dict[str, Saved]:
    kept: dict[str, Saved | None] = {}
    for one in edits:
        kept |= outcome(kept.get(one.id), one)
    return {id: saved for id, saved in kept.items() if saved}


def texts(*edits: Edit) -> list[str]:
    return [saved.note.text for saved in after(*edits).values()]


FIRST = edit("a.1", "Hỏi")


def test_one_devices_edits_end_alike_in_any_order_and_however_often_they_come() -> None:
    typed = [FIRST, edit("a.2", "Hỏi lại"), edit("a.3", "Đã rõ")]
    for order in permutations(typed * 2, 5):
        assert texts(*order) == ["Đã rõ"]


def test_an_edit_that_comes_again_does_not_undo_another_devices() -> None:
    assert texts(FIRST, edit("b.1", "Đã rõ", "a.1"), FIRST) == ["Đã rõ"]


def test_of_two_devices_edits_both_stay_and_the_later_goes_on_under_the_id() -> None:
    both = FIRST, edit("b.1", "Kè", "a.1"), edit("c.1", "Lúa", "a.1")
    assert texts(*both) == ["Lúa", "Kè"]
    assert texts(*both, both[1], edit("c.2", "Lúa mùa", "a.1")) == ["Lúa mùa", "Kè"]


def test_no_copy_is_made_of_what_the_later_edit_contains() -> None:
    assert texts(FIRST, edit("b.1", "Hỏi lại")) == ["Hỏi lại"]
    one, other = [(1, 1)], [(2, 2)]
    inked = edit("a.1", "", strokes=[one])
    assert len(after(inked, edit("b.1", "", strokes=[one, other]))) == 1
    assert len(after(inked, edit("b.1", "", strokes=[other]))) == 2


def test_a_deletion_takes_only_what_its_device_has_seen() -> None:
    deleted, changed = edit("b.1", None, "a.1"), edit("c.1", "Hỏi lại", "a.1")
    assert texts(FIRST, deleted, deleted) == []
    assert texts(FIRST, changed, deleted) == texts(FIRST, deleted, changed) == ["Hỏi lại"]


def test_a_note_remembers_a_bounded_number_of_writers() -> None:
    (saved,) = after(*(edit(f"w{number}.1", "Hỏi") for number in range(40))).values()
    assert list(saved.steps) == [f"w{number}" for number in range(40 - WRITERS, 40)]
