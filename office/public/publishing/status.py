"""Where each thing stands with the public, for the office's pages."""

from collections.abc import Iterable, Sequence

from sqlalchemy import Connection

from office.kit.database.records import fetch_all, fetch_first
from office.public.publishing.conclusions.public import CONCLUSIONS
from office.public.publishing.editions import HEADS, EditionHead, State, edition_condition
from office.public.publishing.kinds import Offer
from office.public.publishing.petitions.shapes import PETITIONS
from office.public.publishing.promises.shapes import PROMISES
from office.public.publishing.resolutions.shapes import RESOLUTIONS
from office.public.publishing.tables import editions

IN_ORDER = HEADS.where(editions.c.state != State.PREPARED).order_by(editions.c.version.desc())
# Each state with its shape on the page. Those that ask for work come first.
SHAPES = {
    "orphaned": "late", "changed": "again", "erased": "back", "private": "todo",
    "waiting": "wait", "public": "done", "withdrawn": "stop",
}  # fmt: skip
# These are also erased when their source is annulled, renumbered or taken back.
_FOLLOW_SOURCE = (CONCLUSIONS, PETITIONS, PROMISES, RESOLUTIONS)


def list_heads(connection: Connection, kind: str, key: str) -> list[EditionHead]:
    """Return all versions of one thing, the newest first, without one that is only prepared."""
    return fetch_all(connection, EditionHead, IN_ORDER.where(edition_condition(kind, key)))


def find_newest_head(connection: Connection, kind: str, key: str) -> EditionHead | None:
    """Return the newest version of one thing, whether it is public, waiting or taken off."""
    return fetch_first(connection, EditionHead, IN_ORDER.where(edition_condition(kind, key)))


class PublicationStatus:
    """Where one thing stands with the public. `heads` are its editions, the newest first."""

    def __init__(self, offer: Offer, heads: Sequence[EditionHead], now: int) -> None:
        self.offer, self.heads = offer, heads
        published = [head for head in heads if head.state == State.PUBLISHED]
        self.public = next((head for head in published if head.shows_at <= now), None)
        self.waiting = next((head for head in published if head.shows_at > now), None)
        self.state = self._state()
        self.shape = SHAPES[self.state]
        # What waits is changed on its own page, where its hour is filled in.
        self.is_due = offer.draft is not None and self.state != "public" and not self.waiting

    def _state(self) -> str:
        """Return one of `SHAPES`. "orphaned" is public although its source is no longer offered."""
        latest, draft = self.waiting or self.public, self.offer.draft
        if latest is None and self.heads and self.heads[0].kind in _FOLLOW_SOURCE:
            return "withdrawn"  # "erased" would blame a state secret
        if latest is None:
            return str(self.heads[0].state) if self.heads else "private"
        if not draft and not self.offer.page:
            return "orphaned"
        if (draft and draft.digest != latest.digest) or (self.offer.behind and not self.waiting):
            return "changed"
        return "waiting" if self.waiting else "public"


def publication_statuses(
    connection: Connection, kind: str, offers: Iterable[Offer], now: int
) -> list[PublicationStatus]:
    """Return the status of each offer of a kind.

    What is public but no longer on offer is included, so that it can still be withdrawn.
    """
    heads: dict[str, list[EditionHead]] = {}
    known = {offer.key: offer for offer in offers}
    for head in fetch_all(connection, EditionHead, IN_ORDER.where(editions.c.kind == kind)):
        heads.setdefault(head.key, []).append(head)
        if head.state == State.PUBLISHED:
            known.setdefault(head.key, Offer(key=head.key, title=head.title, path=""))
    return [PublicationStatus(offer, heads.get(key, ()), now) for key, offer in known.items()]
