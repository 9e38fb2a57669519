"""What the council did with a draft. Only published results and resolutions are read."""

from collections.abc import Sequence
from difflib import SequenceMatcher
from functools import cached_property

from msgspec import Struct
from sqlalchemy import Connection, select

from hub.catalogue import text
from office.decisions.record.resolutions.decided import title_in
from office.decisions.record.resolutions.tables import resolutions, texts
from office.kit.database.records import Record, fetch_all
from office.kit.fingerprints import fingerprint_of
from office.public.consultations.queries import Consultation, name_of
from office.public.consultations.rules import Fate, Part, adopted_parts, fates
from office.public.publishing import editions
from office.public.publishing.resolutions import public as public_resolutions
from office.public.publishing.resolutions.shapes import PublishedResolution
from office.public.publishing.sessions import public as public_sessions
from office.sessions.documents.tables import versions

SAME_TITLE = 0.8  # an item may hold several drafts, so its resolution need not be this one's


class _Adoption(Record, frozen=True):
    """A resolution of the record, with the document of the draft that it was made from."""

    item: str
    title: str
    document: int | None


class Outcome(Struct, frozen=True):
    """What the council did with a draft: `kind` is adopted, rejected or annulled.

    An adopted text may be published only later.
    """

    kind: str
    at: int
    path: str
    resolution: PublishedResolution | None = None
    pairing: dict[str, dict[str, str]] | None = None

    @property
    def parts(self) -> list[Part]:
        """The adopted articles and annexes, if their text is public."""
        paper = self.resolution.official if self.resolution else None
        return [part for part in adopted_parts(paper) if part.key] if paper else []

    @property
    def fingerprint(self) -> str:
        return fingerprint_of([(part.key, part.wording) for part in self.parts])

    @property
    def pairs(self) -> dict[str, str] | None:
        """The adopted part of each consulted one, as the clerk confirmed for this adopted text."""
        return self.pairing.get(self.fingerprint) if self.pairing else None

    def fates(self, parts: Sequence[Part]) -> dict[str, Fate]:
        """Return by key what became of each part, once the clerk has confirmed the pairs."""
        return fates(parts, self.parts, pairs) if (pairs := self.pairs) else {}

    def describe(self, language: str) -> str:
        if self.resolution is None:
            return text(language, f"consultations.outcome_{self.kind}")
        repealed = self.resolution.force == "annulled"
        key = "consultations.outcome_repealed" if repealed else "consultations.outcome_issued"
        return text(language, key, number=self.resolution.notation)


def describe_fate(language: str, fate: Fate) -> str:
    """Return the sentence on what became of a part. It says so if a changed part also moved."""
    old, new = (name_of(language, part) for part in (fate.old, fate.new or fate.old))
    moved = fate.kind == "changed" and fate.new and fate.new.article != fate.old.article
    return text(language, f"consultations.fate_{'moved' if moved else fate.kind}", old=old, new=new)


class Outcomes:
    """Reads the public resolutions once for any number of consultations."""

    def __init__(self, connection: Connection, now: int) -> None:
        self._connection, self._now = connection, now
        self._adopted: dict[int, list[_Adoption]] = {}  # by session

    @cached_property
    def _resolutions(self) -> dict[tuple[int | None, str], PublishedResolution]:
        published = public_resolutions.resolutions(
            self._connection, self._now, imported=False, tasks=False
        )
        return {(resolution.session, resolution.item): resolution for resolution in published}

    def of(self, consultation: Consultation) -> Outcome | None:
        """Return a draft's outcome from its published resolution, or else its published vote."""
        item = self._adopted_under(consultation)
        return self._issued(consultation, item) or self._voted(consultation, item)

    def issued(self, consultation: Consultation) -> Outcome | None:
        return self._issued(consultation, self._adopted_under(consultation))

    def _issued(self, consultation: Consultation, item: str) -> Outcome | None:
        """Return the outcome that an item's published resolution gives.

        A resolution is public only while the decision that adopted it stands.
        """
        if item and (found := self._resolutions.get((consultation.session, item))):
            return Outcome("adopted", found.published_at, found.path, found, consultation.pairing)
        return None

    def _adopted_under(self, consultation: Consultation) -> str:
        """Return the id of the agenda item under which the draft was adopted, or "".

        It need not be the item under which the draft's document is filed.
        """
        query = (
            select(resolutions.c.item, texts.c.title, versions.c.document)
            .select_from(resolutions.join(texts))
            .outerjoin(versions, versions.c.id == texts.c.version)
            .where(resolutions.c.session == consultation.session)
            .order_by(resolutions.c.id)
        )
        if consultation.session not in self._adopted:
            self._adopted[consultation.session] = fetch_all(self._connection, _Adoption, query)
        adoptions = self._adopted[consultation.session]
        same_document = [
            adoption for adoption in adoptions if adoption.document == consultation.document
        ]
        same_item = [
            adoption
            for adoption in adoptions
            if adoption.item == consultation.item
            and (adoption.document is None or _titles_match(adoption.title, consultation.title))
        ]
        return next((adoption.item for adoption in (*same_document, *same_item)), "")

    def _voted(self, consultation: Consultation, adopted_under: str) -> Outcome | None:
        """Return the outcome that the published session gives, if it has a vote on the draft."""
        connection, key = self._connection, str(consultation.session)
        shape = public_sessions.Session
        edition = editions.one(connection, public_sessions.SESSIONS, key, self._now, shape)
        session = public_sessions.session(connection, key, self._now)
        if edition is None or session is None:
            return None
        decided = [item for item in edition.content.agenda if item.vote]
        matching = [item for item in decided if item.id == (adopted_under or consultation.item)]
        matching += [
            item for item in decided if title_in(item.title) == title_in(consultation.title)
        ]
        if not matching:
            return None
        # The edition names the vote as it was published; the session only if it still stands.
        vote = session.vote_by_id.get(session.item_by_id[matching[0].id].vote)
        if vote is None:
            return Outcome("annulled", edition.shows_at, session.path)
        return Outcome("adopted" if vote.passed else "rejected", edition.shows_at, vote.path)


def _titles_match(first: str, second: str) -> bool:
    one, other = (title_in(title).lower().split() for title in (first, second))
    return SequenceMatcher(None, one, other).ratio() >= SAME_TITLE
