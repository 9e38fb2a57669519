"""The free texts of what is published, and the clerk's edits of them."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from typing import TYPE_CHECKING, Any

from msgspec.structs import replace
from sqlalchemy import Connection, select

from db.engine import chunked
from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.kit.fingerprints import fingerprint_of
from office.public.publishing import editions, tables
from office.public.publishing.conclusions.public import Conclusion
from office.public.publishing.outcomes.proofs import Proof
from office.public.publishing.outcomes.tables import public_texts
from office.public.publishing.outcomes.work import PublishedStatement, PublishedTask
from office.public.publishing.petitions.shapes import Origin, PublishedPetition
from office.public.publishing.promises.shapes import PublishedPromise
from office.public.publishing.resolutions.shapes import PublishedResolution
from office.public.publishing.weeks.public import ScheduleEntry, Week
from office.text.privacy.detection import flagged_kinds
from office.text.privacy.redaction import MASK
from office.text.privacy.reporters import NUMBER

if TYPE_CHECKING:
    from office.public.publishing.kinds import Offer

_PLACE = "outcomes.text_place"
# The fields that hold free text, with their labels. One without a label holds further structs.
_FIELDS: dict[type, dict[str, str]] = {
    PublishedPetition: {"text": "outcomes.text_petition", "place": _PLACE}
    | dict.fromkeys(("origins", "answers", "tasks"), ""),
    PublishedPromise: {"text": "outcomes.text_promise", "places": _PLACE, "tasks": ""},
    PublishedResolution: {"tasks": ""},
    Conclusion: {
        "title": "supervision.subject",
        "lines": "outgoing.type_conclusion",
        "tasks": "",
    },
    Origin: {"place": _PLACE, "remark": "outcomes.text_remark"},
    PublishedTask: {"title": "outcomes.task", "report": ""},
    PublishedStatement: {"text": "outcomes.text_answer", "proofs": ""},
    Week: {"lines": ""},
    ScheduleEntry: {
        "title": "calendars.content",
        "chair": "calendars.chair",
        "attendees": "calendars.attendees",
        "place": "calendars.place",
    },
    Proof: {"title": "outcomes.text_proof"},
}


def free_texts(content: object) -> dict[str, str]:
    return dict(_labelled(content, ""))


def _labelled(value: object, label: str) -> Iterator[tuple[str, str]]:
    """Yield the free texts in a value and in its fields, each with its label."""
    if isinstance(value, tuple):
        yield from (result for entry in value for result in _labelled(entry, label))
    # A commune's bare name often reads like a person's; a place counts only if it says more.
    elif isinstance(value, str) and value and (label != _PLACE or flagged_kinds([f"xã {value}"])):
        yield value, label
    for name, field_label in _FIELDS.get(type(value), {}).items():
        yield from _labelled(getattr(value, name), field_label)


def apply_edits(value: Any, edits: Mapping[str, str]) -> Any:
    """Return a copy of some content in which edited texts replace their sources.

    `edits` has each edited text under the fingerprint of its source.
    """
    if not edits or value is None:
        return value
    if isinstance(value, str):
        return edits.get(edit_key(value, edits), value)
    if isinstance(value, tuple):
        return tuple(apply_edits(entry, edits) for entry in value)
    fields = {name: apply_edits(getattr(value, name), edits) for name in _FIELDS[type(value)]}
    return replace(value, **fields)


def edit_key(source: str, edits: Mapping[str, str]) -> str:
    """Return the fingerprint under which the edit of a text is stored.

    An edit may date from when work phones were masked in its source too.
    """
    keys = (fingerprint_of(source), fingerprint_of(NUMBER.sub(MASK, source)))
    return next((key for key in keys if key in edits), keys[0])


def read_edits(connection: Connection, path: str = "") -> defaultdict[str, dict[str, str]]:
    """Return by path, and then by the digest of its source, each edited text."""
    result, query = defaultdict[str, dict[str, str]](dict), select(public_texts)
    for row in connection.execute(query.filter_by(path=path) if path else query):
        result[row.path][row.source] = row.text
    return result


def save_edits(connection: Connection, path: str, edits: Mapping[str, str]) -> None:
    """Replace the edits of the page at `path`, given by the fingerprints of their sources."""
    connection.execute(public_texts.delete().filter_by(path=path))
    for source, text in edits.items():
        connection.execute(public_texts.insert().values(path=path, source=source, text=text))


class Corrections:
    """Finds the earlier versions that would still show what some offers have taken out.

    Comparing texts is slow. Call `compare` before the change, and `withdraw` compares only the
    versions that were published since.
    """

    def __init__(self, kind: str, offers: Iterable[Offer], now: int) -> None:
        self._kind, self._now = kind, now
        self._offers = {offer.key: offer for offer in offers if type(offer.source) in _FIELDS}
        self._is_corrected: dict[int, bool] = {}  # by edition

    def compare(self, connection: Connection) -> None:
        """Compare the public versions that have not been compared yet."""
        columns = tables.editions.c
        public = editions.HEADS.filter_by(kind=self._kind, state=editions.State.PUBLISHED)
        for keys in chunked(self._offers):
            query = public.where(columns.key.in_(keys), columns.shows_at <= self._now)
            heads = [
                head
                for head in fetch_all(connection, editions.EditionHead, query)
                if head.id not in self._is_corrected
            ]
            shape = type(self._offers[keys[0]].source)
            for head, old in zip(heads, editions.opened(connection, heads, shape), strict=True):
                offer = self._offers[head.key]
                removed = free_texts(old.content).keys() - offer.texts.keys()
                # A text that is gone counts only if the clerk has made edits, or if it may hold
                # personal data.
                self._is_corrected[head.id] = bool(
                    removed and (offer.edits or flagged_kinds(removed))
                )

    def withdraw(self, tx: Change) -> None:
        """Withdraw the public versions that still show a text that was taken out."""
        self.compare(tx.connection)
        columns = tables.editions.c
        for ids in chunked(id for id, is_corrected in self._is_corrected.items() if is_corrected):
            public = columns.id.in_(ids) & (columns.state == editions.State.PUBLISHED)
            editions.mark(tx, public, editions.State.WITHDRAWN)
