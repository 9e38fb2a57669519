"""Reads from the office's registers the resolutions that may be public.

A resolution is recorded (`kept`) if it was adopted in a session that was held here, and typed if a
clerk entered it by its number. The public key names an act on the portal, and differs from its key
in the register.
"""

import re
from collections import defaultdict
from collections.abc import Collection, Iterator
from datetime import date
from functools import cached_property

from msgspec import UNSET, UnsetType, convert
from msgspec.structs import replace
from sqlalchemy import Connection, select, true

from office.casework.petitions.triage.phrases import TokenizedText, parse_phrases
from office.casework.petitions.usual_fields import list_fields
from office.casework.tasks.rules import Source
from office.casework.tasks.tables import tasks
from office.decisions.record.archive.holdings import slug
from office.decisions.record.life.force import force_of
from office.decisions.record.life.issuers import former_territory
from office.decisions.record.life.relation import Limit
from office.decisions.record.life.rules import entered_key
from office.decisions.record.life.tables import entered
from office.decisions.record.resolutions.articles import OPEN
from office.decisions.record.resolutions.effect import Effects, IssuedResolution
from office.decisions.record.resolutions.register import TYPED, key_conditions
from office.decisions.record.resolutions.store import subject_of, without_article
from office.decisions.record.resolutions.tables import texts
from office.decisions.record.resolutions.text.fragments import parse_blocks
from office.kit.database.records import Record, fetch_all
from office.oversight.ledger.rules import Work
from office.oversight.ledger.work import work_for
from office.papers.outgoing.operations import State
from office.papers.outgoing.tables import outgoing
from office.public.publishing.outcomes.tables import english_titles, guidance, wordings
from office.public.publishing.outcomes.work import build_public_tasks
from office.public.publishing.papers import Correction, FiledVersion, corrections, filed_versions
from office.public.publishing.resolutions.library_texts import with_text
from office.public.publishing.resolutions.shapes import (
    Origin,
    PublishedResolution,
    Relation,
    Wording,
)
from office.public.publishing.resolutions.signed_papers import SignedPaper
from office.sessions.documents.tables import renditions
from office.text.official.document import Official

PUBLISHABLE = entered.c.checked & entered.c.day.is_not(None)
_LIBRARY_KEY = re.compile(r"-(n[0-9]+)$")


class _RecordedResolution(Record, frozen=True):
    """An issued resolution of the record, with its agenda item and its signed file."""

    id: int
    session: int
    item: str
    paper: int
    pdf: str | None
    by_hand: bool


def key_of(notation: str, day: date) -> str:
    """Return the public key of a resolution's number.

    The year is added to a number without one, since that number comes again each year.
    """
    return slug(notation if notation.count("/") > 1 else f"{notation} {day.year}")


def library_key(key: str) -> str:
    """Return the register's key with which an imported act's public key ends, or nothing."""
    match = _LIBRARY_KEY.search(key)
    return match[1] if match else ""


def public_key(connection: Connection, act: IssuedResolution) -> str:
    typed = select(entered.c.id).where(TYPED, entered.c.id == act.id)
    return _public_key(act, typed=bool(connection.scalar(typed)))


def _public_key(act: IssuedResolution, *, typed: bool) -> str:
    """Return an act's public key.

    An imported act's ends with its key in the register: such acts may share a number, or have none.
    """
    if act.kept or typed:
        return key_of(act.notation, act.day)
    return f"{slug(act.notation or 'van ban')}-{act.key}"


class Register:
    """The resolutions and imported acts that may be public, read from the office's registers.

    `open` has, by public key, those that are issued and owe nothing to a closed sitting. An
    imported act must be checked and dated. With `keys`, no other imported act is loaded, and only
    those resolutions have their tasks.
    """

    def __init__(
        self, connection: Connection, today: date, keys: Collection[str] | None = None
    ) -> None:
        self._connection, self._today = connection, today
        issued = OPEN.where(outgoing.c.state == State.ISSUED)
        with_paper = issued.add_columns(*outgoing.c["pdf", "by_hand"])
        rows = fetch_all(connection, _RecordedResolution, with_paper)
        self._recorded = {str(row.id): row for row in rows}
        wanted = true() if keys is None else key_conditions(set(map(library_key, keys)))[0]
        query = select(entered.c.id, entered.c.text_digest, TYPED.label("typed"))
        acts = connection.execute(query.where(TYPED | (PUBLISHABLE & wanted))).all()
        self._typed = {entered_key(row.id) for row in acts if row.typed}
        self._digests = {entered_key(row.id): row.text_digest for row in acts}
        self._effects = Effects(connection, [*self._recorded, *self._digests])
        self.open = {self._key(act): act for act in self._effects.known.values()}
        self._keys = self.open.keys() if keys is None else self.open.keys() & set(keys)

    def work(self, key: str) -> list[Work]:
        return self._work[key]

    @cached_property
    def _work(self) -> dict[str, list[Work]]:
        rows = {key: self._recorded.get(self.open[key].key) for key in self._keys}
        owners = {key: subject_of(row.session, row.item) for key, row in rows.items() if row}
        found: dict[str, list[Work]] = {subject: [] for subject in owners.values()}
        given = select(tasks.c.subject).filter_by(source=Source.RESOLUTION).distinct()
        articles = [
            article
            for article in self._connection.scalars(given)
            if without_article(article) in found
        ]
        for task in work_for(self._connection, articles):
            found[without_article(task.subject)].append(task)
        return {key: found[owners[key]] if row else [] for key, row in rows.items()}

    def heading(self, key: str) -> PublishedResolution:
        """Return a resolution with its dates, force and relations, but without text and tasks."""
        issued_resolution = self.open[key]
        first, last = self._effects.days(issued_resolution, self._today)
        resolution = PublishedResolution(
            key=key,
            notation=issued_resolution.notation,
            title=issued_resolution.title,
            day=issued_resolution.day,
            normative=bool(issued_resolution.normative),
            effective=first,
            expires=last,
            force=self._effects.state(issued_resolution, self._today),
            relations=tuple(self._relations(issued_resolution)),
            origin=self._origin(issued_resolution),
            text_digest=self._digests.get(issued_resolution.key) or UNSET,
        )
        row, paper = self._recorded.get(issued_resolution.key), self.signed_paper(key)
        if not (row and paper):
            return resolution
        resolution = replace(resolution, session=row.session, item=row.item, scanned=row.by_hand)
        return replace(resolution, pdf=paper.to_publish, correction=paper.correction or UNSET)

    def limits(self, key: str) -> tuple[Limit, ...]:
        """Return the limits of time and place that belong beside its force."""
        return tuple(force_of(self._effects.history, self.open[key].key, self._today).limits)

    def signed_paper(self, key: str) -> SignedPaper | None:
        """Return how a recorded resolution's signed paper stands, or None for any other act."""
        row = self._recorded.get(self.open[key].key)
        if row is None:
            return None
        return SignedPaper(row.pdf or "", self._filed[row.pdf], self._corrections.get(row.paper))

    @cached_property
    def _filed(self) -> dict[str | None, list[FiledVersion]]:
        of_resolutions = OPEN.with_only_columns(outgoing.c.pdf).order_by(None).correlate(None)
        is_copy = renditions.c.source.in_(of_resolutions) & (renditions.c.state == "ready")
        found = defaultdict(list)
        for paper in filed_versions(self._connection, is_copy):
            found[paper.source].append(paper)
        return found

    @cached_property
    def _corrections(self) -> dict[int, Correction]:
        return corrections(self._connection)

    def draft(self, key: str) -> PublishedResolution:
        act, work = self.open[key], self.work(key)
        resolution = self.heading(key)
        typed = self._typed_texts.get(act.key, {})
        return replace(
            resolution,
            tasks=build_public_tasks(self._connection, work) if work else (),
            official=self._text(act),
            title_en=self._english_titles.get(act.key, ""),
            guidance=tuple(self._guidance.get(act.key, "").splitlines()),
            wordings=tuple(self._wordings(resolution, typed)),
            text_digest=UNSET if "" in typed else resolution.text_digest,
        )

    def draft_with_text(self, key: str) -> PublishedResolution:
        """Return `draft` with the library's text added, which no edition stores."""
        return with_text(self._connection, self.draft(key), self.open[key].key)

    @cached_property
    def _english_titles(self) -> dict[str, str]:
        rows = self._connection.execute(select(english_titles))
        return {row.resolution: row.title for row in rows}

    @cached_property
    def _guidance(self) -> dict[str, str]:
        return {row.resolution: row.papers for row in self._connection.execute(select(guidance))}

    @cached_property
    def _typed_texts(self) -> dict[str, dict[str, str]]:
        """The texts that clerks have typed, by act and then by amending act."""
        found: dict[str, dict[str, str]] = defaultdict(dict)
        for row in self._connection.execute(select(wordings)):
            found[row.resolution][row.amending] = row.text
        return found

    def _wordings(
        self, resolution: PublishedResolution, typed: dict[str, str]
    ) -> Iterator[Wording]:
        """Yield the typed texts: the one as issued, then the one after each amendment."""
        if "" in typed:
            yield Wording(tuple(parse_blocks(typed[""])), resolution.effective)
        for relation in {amendment.key: amendment for amendment in resolution.amendments}.values():
            by = library_key(relation.key) or self.open[relation.key].key
            if blocks := tuple(parse_blocks(typed.get(by, ""))):
                wording = Wording(blocks, relation.since, relation.key, relation.notation)
                row = self._recorded.get(by)
                yield replace(wording, session=row.session, item=row.item) if row else wording

    def _text(self, resolution: IssuedResolution) -> Official | None:
        """Return the locked text of a recorded resolution, with its number and day."""
        locked = resolution.kept and self._connection.scalar(
            select(texts.c.locked).filter_by(id=resolution.id)
        )
        if not locked:
            return None
        paper = convert(locked, Official)
        signers = tuple(
            replace(signer, person="") for signer in paper.signers
        )  # accounts are not public
        return replace(
            paper,
            number=resolution.notation,
            day=resolution.day.isoformat(),
            signers=signers,
        )

    def _key(self, act: IssuedResolution) -> str:
        return _public_key(act, typed=act.key in self._typed)

    def _origin(self, act: IssuedResolution) -> Origin | UnsetType:
        """Return who issued an imported act; UNSET for the council's own resolutions."""
        if act.kept or act.key in self._typed:
            return UNSET
        issuer = self._effects.issuer_of(act)
        return Origin(act.kind, issuer, former_territory(issuer, act.day))

    def _relations(self, act: IssuedResolution) -> Iterator[Relation]:
        """Yield what other acts do to this one, and then what it does to others."""
        upon = [
            (link, True, link.by, link.by.notation or link.by.title)
            for link in self._effects.acting_on(act.key)
            if link.by and not link.proposed and (not link.by.kept or link.by.key in self._recorded)
        ]
        made = [(link, False, link.to, link.label) for link in self._effects.made_by(act.key)]
        for link, passive, other, name in (*upon, *made):
            key = self._key(other) if other else ""
            part, until = link.part or UNSET, link.until or UNSET
            yield Relation(
                link.kind, passive, name, link.since, key, part, until, link.area or UNSET
            )


def drafts(
    connection: Connection, today: date, only: Collection[str] | None = None
) -> list[PublishedResolution]:
    """Return the resolutions as they would be published, the latest first.

    A resolution's field is the one with the most keywords in its title.
    """
    register, resolutions = Register(connection, today, only), []
    keywords = [
        (word, subject.name)
        for subject in list_fields(connection)
        for word in parse_phrases(subject.keywords)
    ]
    for draft in (register.draft(key) for key in register.open if only is None or key in only):
        fields = [
            phrase_match.meaning
            for phrase_match in TokenizedText(draft.title).find(keywords)
            if " " in phrase_match.words
        ]
        resolutions.append(replace(draft, field=max(fields, key=fields.count, default="")))
    return sorted(resolutions, key=lambda resolution: resolution.day, reverse=True)
