"""Where each thing stands with the public, for the office's pages."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from office.publishing.editions import HEADS, State
from office.publishing.kinds import Offer
from office.publishing.tables import editions

if TYPE_CHECKING:
    from collections.abc import Iterable, Sequence

    from sqlalchemy import Connection, Row

IN_ORDER = HEADS.where(editions.c.state != State.PREPARED).order_by(editions.c.version.desc())
# Each state with its shape on the page. Those that ask for work come first.
SHAPES = {
    "orphaned": "late", "changed": "again", "erased": "back", "private": "todo",
    "waiting": "wait", "public": "done", "withdrawn": "stop",
}  # fmt: skip


class Standing:
    """An offer with its editions, the newest first."""

    def __init__(self, offer: Offer, heads: Sequence[Row[Any]], now: int) -> None:
        self.offer, self.heads = offer, heads
        published = [one for one in heads if one.state == State.PUBLISHED]
        self.public = next((one for one in published if one.shows_at <= now), None)
        self.waiting = next((one for one in published if one.shows_at > now), None)
        self.state = self._state()
        self.shape = SHAPES[self.state]
        # What waits is changed on its own page, where its hour is filled in.
        self.is_due = offer.draft is not None and self.state != "public" and not self.waiting

    def _state(self) -> str:
        latest, draft = self.waiting or self.public, self.offer.draft
        if latest is None:
            return str(self.heads[0].state) if self.heads else "private"
        if not draft and not self.offer.page:
            return "orphaned"
        if (draft and draft.digest != latest.digest) or (self.offer.behind and not self.waiting):
            return "changed"
        return "waiting" if self.waiting else "public"


def standings(
    connection: Connection, kind: str, offers: Iterable[Offer], now: int
) -> list[Standing]:
    """Return what is on offer, and what no longer is but is public: it can still be withdrawn."""
    heads: dict[str, list[Row[Any]]] = {}
    known = {one.key: one for one in offers}
    for row in connection.execute(IN_ORDER.where(editions.c.kind == kind)):
        heads.setdefault(row.key, []).append(row)
        if row.state == State.PUBLISHED:
            known.setdefault(row.key, Offer(key=row.key, title=row.title, path=""))
    return [Standing(one, heads.get(key, ()), now) for key, one in known.items()]
