"""The adopted text: the draft, then the council's amendments, then the secretary's edits."""

from collections.abc import Iterable, Sequence

from msgspec import Struct

from office.decisions.record.resolutions.text.amendments import Amending, Doubt
from office.decisions.record.resolutions.text.fragments import (
    Fragment,
    citing,
    renumber_fragments,
    rewritten,
)
from office.decisions.record.resolutions.text.orders import order_of, place_in
from office.papers.paperwork.figures import changed_figures

REFERENCES = "references"
VOTES = "votes"
MOST_EDITS = 300


class Matter(Struct, frozen=True, kw_only=True):
    """An amendment, issue or check that the text must reflect.

    If `why` is set, it gives the reason why a person must handle it.
    """

    id: str
    kind: str  # amendment, issue, check
    text: str = ""
    place: str = ""
    proposer: str = ""
    vote: str = ""
    at: int = 0  # when it was proposed
    why: str = ""


class Edit(Struct, frozen=True, kw_only=True):
    """A fragment that a person has rewritten. Without a `key`, a matter that needed no change."""

    number: int
    key: str = ""
    was: str = ""
    text: str = ""
    matter: str = ""
    reason: str
    by: str
    at: int

    @property
    def figures(self) -> list[tuple[str, str]]:
        """The figures that it changes, each as it was and as it is."""
        return changed_figures(self.was, self.text)


class Point(Struct, kw_only=True):
    """What has become of a matter, and the fragments that it concerns."""

    matter: Matter
    keys: list[str]
    why: str = ""  # empty if it was handled automatically
    applied: bool = False
    settled: Edit | None = None

    @property
    def open(self) -> bool:
        return bool(self.why) and self.settled is None


class RevisedText(Struct, frozen=True, kw_only=True):
    """The text as it stands. An edit is `lapsed` if what it was made for has changed."""

    fragments: list[Fragment]
    points: list[Point]
    edits: list[Edit]
    lapsed: list[Edit]


def revise_draft(
    draft: Sequence[Fragment], matters: Iterable[Matter], edits: Iterable[Edit]
) -> RevisedText:
    """Apply the amendments among `matters` to a draft, and then the edits that still fit."""
    amending = Amending(draft)
    points = {matter.id: _attempt(amending, matter) for matter in matters}
    fragments = renumber_fragments(draft, amending.fragments)
    result, lapsed = [], []
    for edit in edits:
        fits = not edit.key or any(p.key == edit.key and p.text == edit.was for p in fragments)
        if not fits or edit.matter not in {"", REFERENCES, VOTES, *points}:
            lapsed.append(edit)
            continue
        if edit.key:
            fragments = apply_edit(fragments, edit)
        result.append(edit)
    if keys := [fragment.key for fragment in citing(draft, fragments)]:
        check = Matter(id=REFERENCES, kind="check")
        points[REFERENCES] = Point(matter=check, keys=keys, why=REFERENCES)
    for edit in (entry for entry in result if entry.matter in points):
        points[edit.matter].settled = edit
    return RevisedText(
        fragments=fragments, points=list(points.values()), edits=result, lapsed=lapsed
    )


def net_changes(edits: Iterable[Edit]) -> list[tuple[str, str]]:
    """Return each edited text as it was first and as it is now, unless those are equal."""
    changes: list[tuple[str, str]] = []
    for edit in (edit for edit in edits if edit.key):
        earlier = (at for at, (_, now) in enumerate(changes) if f"\n{edit.was}\n" in f"\n{now}\n")
        if (at := next(earlier, None)) is None:
            changes.append((edit.was, edit.text))
        else:
            was, now = changes[at]
            changes[at] = was, now.replace(edit.was, edit.text, 1).strip("\n")
    return [(was, now) for was, now in changes if was != now]


def apply_edit(fragments: list[Fragment], edit: Edit) -> list[Fragment]:
    """Return the fragments with one edit applied, and renumbered."""
    at = [fragment.key for fragment in fragments].index(edit.key)
    new = rewritten(fragments[at], edit.text, f"e{edit.number}")
    return renumber_fragments(fragments, [*fragments[:at], *new, *fragments[at + 1 :]])


def _attempt(amending: Amending, matter: Matter) -> Point:
    """Apply an amendment if it is clear. Otherwise return a point for a person, near its place."""
    order = None if matter.why else order_of(matter.place, matter.text)
    reason = matter.why or "unclear"
    if order:
        try:
            keys = amending.carry_out(order, f"a{matter.id}")
        except Doubt as doubt:
            reason = doubt.args[0]
        else:
            return Point(matter=matter, keys=keys, applied=True)
    near = amending.nearest(place_in(matter.place, matter.text) or place_in(matter.place))
    return Point(matter=matter, keys=[near] if near else [], why=reason)
