"""What the portal may read of resolutions: words as published, force and progress as of now."""

from collections.abc import Collection, Container, Iterable, Iterator, Sequence
from datetime import date
from functools import partial
from itertools import takewhile

from msgspec import UNSET
from msgspec.structs import replace
from sqlalchemy import Connection

from hub.clock import localtime
from hub.settings import Settings
from office.decisions.library.acts import Act, load_acts
from office.decisions.library.grounds import Audience, Grounds, load_grounds
from office.decisions.library.quoting import Excerpt
from office.decisions.library.search.passages import Passage, search_passages
from office.decisions.library.search.provisions import load_provisions
from office.decisions.library.sections import section_anchor
from office.decisions.library.tables import passages
from office.decisions.record.archive.outline import id_of
from office.decisions.record.life.rules import BASED_ON
from office.kit.search.question import Question
from office.public.publishing import editions
from office.public.publishing.editions import Edition
from office.public.publishing.outcomes.proofs import StandingProofs
from office.public.publishing.outcomes.work import current, with_standing_proofs
from office.public.publishing.reading import PublicKind, Reading
from office.public.publishing.resolutions.drafts import Register, library_key
from office.public.publishing.resolutions.library_texts import with_text
from office.public.publishing.resolutions.shapes import (
    RESOLUTIONS,
    PublishedResolution,
    Relation,
    Wording,
)
from office.sessions.documents.compare.clauses import Place

__all__ = [
    "PublishedResolution",
    "Relation",
    "find_passages",
    "grounds",
    "load_provisions",
    "load_standing",
    "resolution",
    "resolutions",
    "searchable_act",
    "versions",
]  # fmt: skip


def resolutions(
    connection: Connection, now: int, *, imported: bool = True, tasks: bool = True
) -> list[PublishedResolution]:
    """Return the public resolutions, the latest first.

    A text from the library is loaded only if it was amended.
    """
    stored = editions.every(connection, RESOLUTIONS, now, PublishedResolution)
    stored = [edition for edition in stored if imported or not edition.content.origin]
    stored.sort(
        key=lambda edition: (edition.day, edition.key.partition("-")[0].zfill(6)), reverse=True
    )
    kind = replace(_KIND, check=partial(_check_list, tasks=tasks))
    return kind.checked(Reading(connection, now), stored)


def resolution(
    connection: Connection, key: str, now: int, version: int = 0
) -> PublishedResolution | None:
    """Return a public resolution with its force and progress as of now.

    A `version` that is named keeps the force and the figures of its day.
    """
    return _KIND.one(connection, key, now, version)


def _check_list(
    reading: Reading, stored: Sequence[Edition[PublishedResolution]], *, tasks: bool
) -> Iterator[PublishedResolution]:
    """Yield the resolutions that may still be public. They name only each other."""
    connection, keys = reading.connection, {edition.key for edition in stored}
    register = Register(connection, localtime(reading.now).date(), keys)
    keys &= register.open.keys()
    proofs = StandingProofs(connection)
    for edition in (edition for edition in stored if edition.key in keys):
        shown = _standing(_current(edition, register, keys, tasks=tasks), register, proofs)
        yield with_text(connection, shown, shown.act) if shown.act and shown.wordings else shown


def _check_whole(
    reading: Reading, stored: Sequence[Edition[PublishedResolution]]
) -> Iterator[PublishedResolution]:
    """Yield the resolutions that may still be public, with their whole texts."""
    connection, now = reading.connection, reading.now
    register = Register(connection, localtime(now).date(), [edition.key for edition in stored])
    for found in (edition for edition in stored if edition.key in register.open):
        edition = _without_replaced_text(reading, found)
        others = (relation.key for relation in register.heading(edition.key).relations)
        public = {key for key in others if library_key(key) and versions(connection, key, now)}
        shown = _current(edition, register, public)
        shown = with_text(connection, shown, register.open[edition.key].key)
        if reading.dated:
            relations = tuple(_public_relations(edition.content.relations, public))
            shown = replace(_frozen(edition), wordings=shown.wordings, relations=relations)
        yield _standing(shown, register, StandingProofs(connection))


def _without_replaced_text(
    reading: Reading, edition: Edition[PublishedResolution]
) -> Edition[PublishedResolution]:
    """Drop an earlier version's imported text if a clerk has published another in its place.

    That may have been done to take something out.
    """
    if not (reading.dated and edition.content.text_digest):
        return edition
    shape = PublishedResolution
    newest = editions.one(reading.connection, RESOLUTIONS, edition.key, reading.now, shape)
    if newest and newest.content.text_digest:
        return edition
    return replace(edition, content=replace(edition.content, text_digest=UNSET))


def _standing(
    published: PublishedResolution, register: Register, proofs: StandingProofs
) -> PublishedResolution:
    """Return a resolution without the files and texts that were taken back since.

    An amended text holds the words of each amendment so far, so it goes with any of them.
    """

    def may_quote(wording: Wording) -> bool:
        paper = wording.key in register.open and register.signed_paper(wording.key)
        return not (paper and paper.withholds_text)

    wordings = tuple(takewhile(may_quote, published.wordings))
    tasks = with_standing_proofs(published.tasks, proofs)
    shown = replace(published, wordings=wordings, tasks=tasks)
    paper = register.signed_paper(published.key)
    return paper.applied_to(shown) if paper else shown


def _within(newest: PublishedResolution, earlier: PublishedResolution) -> PublishedResolution:
    """Return an earlier version with the newest one's letter of correction and right scan."""
    earlier = replace(earlier, correction=newest.correction)
    if earlier.pdf_awaited and newest.pdf:
        earlier = replace(earlier, pdf=newest.pdf, pdf_awaited=UNSET)
    return earlier


_KIND = PublicKind(RESOLUTIONS, PublishedResolution, _check_whole, _within)


def searchable_act(resolution: PublishedResolution) -> str:
    """Return a resolution's key in the library if the text there is the published one, else ""."""
    return (resolution.act or "") if resolution.text_digest or resolution.official else ""


def find_passages(
    connection: Connection, question: Question, acts: Collection[str], settings: Settings | None
) -> list[Passage]:
    """Search the acts that `searchable_act` gave. With `settings`, meaning counts too."""
    return search_passages(connection, question, passages.c.act.in_(acts), settings) if acts else []


def load_standing(
    connection: Connection, published: PublishedResolution, today: date
) -> Act | None:
    """Return the library's act for a resolution, which knows the status of each article.

    Its relations may name unpublished acts.
    """
    return (
        load_acts(connection, [published.act], today).get(published.act) if published.act else None
    )


def grounds(connection: Connection, act: Act, asked: str, language: str, now: int) -> Grounds:
    """Return the acts and passages that explain why an act, or its `asked` part, has its force.

    Only published acts are named, and only published texts are quoted.
    """
    public = {
        published.act: published
        for published in resolutions(connection, now, tasks=False)
        if published.act
    }

    def path_of(key: str, excerpt: Excerpt) -> str:
        if public[key].text_digest:
            return f"{public[key].path}#{section_anchor(excerpt.section)}"
        place = Place() if excerpt.annex else excerpt.place
        return f"{public[key].path}#{id_of(place, excerpt.annex)}".rstrip("#")

    def may_read(key: str) -> bool:
        return key in public and bool(searchable_act(public[key]))

    audience = Audience(language, path_of, public.__contains__, may_read, is_public=True)
    return load_grounds(connection, act, asked, audience)


def versions(connection: Connection, key: str, now: int) -> dict[int, date]:
    result = editions.versions(connection, RESOLUTIONS, key, now)
    return {version: localtime(at).date() for version, at in result.items()}


def _frozen(edition: Edition[PublishedResolution]) -> PublishedResolution:
    return replace(edition.content, version=edition.version, published_at=edition.shows_at)


def _current(
    edition: Edition[PublishedResolution],
    register: Register,
    public: Container[str],
    *,
    tasks: bool = True,
) -> PublishedResolution:
    """Return an edition's resolution with its present force, relations and progress."""
    live = register.heading(edition.key)
    live = replace(live, relations=tuple(_public_relations(live.relations, public)))
    same_text = live.text_digest == edition.content.text_digest
    return replace(
        _frozen(edition),
        act=register.open[edition.key].key,
        text_digest=live.text_digest if same_text else UNSET,
        force=live.force,
        limits=register.limits(edition.key),
        effective=live.effective,
        expires=live.expires,
        relations=live.relations,
        wordings=tuple(_valid_wordings(edition.content.wordings, live)),
        tasks=current(register.work(edition.key), edition.content.tasks) if tasks else (),
    )


def _public_relations(relations: Iterable[Relation], public: Container[str]) -> Iterator[Relation]:
    """Yield the relations that may be shown.

    An unpublished imported act is never named, though what it does to a public one is said.
    """
    for relation in relations:
        if relation.key in public or not library_key(relation.key):
            yield relation
        elif relation.passive and relation.kind != BASED_ON:
            yield replace(relation, notation="", key="")


def _valid_wordings(published: Iterable[Wording], live: PublishedResolution) -> Iterator[Wording]:
    """Yield the published texts up to the first whose amendment is void.

    Each text holds all earlier amendments, so the later ones go too.
    """
    days = {"": live.effective} | {relation.key: relation.since for relation in live.amendments}
    for entry in published:
        if entry.key not in days:
            return
        yield replace(entry, since=days[entry.key])
