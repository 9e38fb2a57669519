"""The adopted text: the draft, then the council's amendments, then the secretary's edits."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec import Struct

from office.record.resolutions.text.amending import Amending, Doubt
from office.record.resolutions.text.orders import order_of, place_in
from office.record.resolutions.text.pieces import Piece, citing, renumbered, rewritten

if TYPE_CHECKING:
    from collections.abc import Iterable, Sequence


REFERENCES = "references"


class Matter(Struct, frozen=True, kw_only=True):
    """Something that the text must reflect. `why` keeps the machine from seeing to it."""

    id: str
    kind: str  # amendment, issue, check
    text: str = ""
    place: str = ""
    proposer: str = ""
    vote: str = ""
    at: int = 0  # when it was proposed
    why: str = ""


class Edit(Struct, frozen=True, kw_only=True):
    """A piece that a hand has rewritten, or without a `key` a matter that needed no change."""

    number: int
    key: str = ""
    was: str = ""
    text: str = ""
    matter: str = ""
    reason: str
    by: str
    at: int


class Point(Struct, kw_only=True):
    """What has become of a matter, and the pieces that it concerns."""

    matter: Matter
    keys: list[str]
    why: str = ""  # empty if the machine has seen to it
    applied: bool = False
    settled: Edit | None = None

    @property
    def open(self) -> bool:
        return bool(self.why) and self.settled is None


class Revised(Struct, frozen=True, kw_only=True):
    """The text as it stands. An edit is `lapsed` if what it was made for has changed."""

    pieces: list[Piece]
    points: list[Point]
    edits: list[Edit]
    lapsed: list[Edit]


def revised(draft: Sequence[Piece], matters: Iterable[Matter], edits: Iterable[Edit]) -> Revised:
    amending = Amending(draft)
    points = {one.id: _attempt(amending, one) for one in matters}
    pieces = renumbered(draft, amending.pieces)
    made, lapsed = [], []
    for edit in edits:
        at = next((at for at, one in enumerate(pieces) if one.key == edit.key), None)
        fits = not edit.key or (at is not None and pieces[at].text == edit.was)
        if not fits or edit.matter not in {"", REFERENCES, *points}:
            lapsed.append(edit)
            continue
        if at is not None:
            new = rewritten(pieces[at], edit.text, f"e{edit.number}")
            pieces = renumbered(pieces, [*pieces[:at], *new, *pieces[at + 1 :]])
        made.append(edit)
    if keys := [one.key for one in citing(draft, pieces)]:
        check = Matter(id=REFERENCES, kind="check")
        points[REFERENCES] = Point(matter=check, keys=keys, why=REFERENCES)
    for edit in (one for one in made if one.matter in points):
        points[edit.matter].settled = edit
    return Revised(pieces=pieces, points=list(points.values()), edits=made, lapsed=lapsed)


def _attempt(amending: Amending, matter: Matter) -> Point:
    order = None if matter.why else order_of(matter.place, matter.text)
    why = matter.why or "unclear"
    if order:
        try:
            keys = amending.carry_out(order, f"a{matter.id}")
        except Doubt as doubt:
            why = doubt.args[0]
        else:
            return Point(matter=matter, keys=keys, applied=True)
    near = amending.nearest(place_in(matter.place, matter.text) or place_in(matter.place))
    return Point(matter=matter, keys=[near] if near else [], why=why)
