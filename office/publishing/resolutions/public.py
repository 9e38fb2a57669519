"""What the portal may read of resolutions: words as published, force and progress as of now.

An act is a legal document in the law library, and a notation is its official number. Force is
whether it applies, and a relation is what one act does to another, such as amending it. A wording
is the whole text as issued or after an amendment. An edition is one stored, unchangeable version of
something published on the portal.
"""

from collections.abc import Collection, Container, Iterable, Iterator
from datetime import date

from msgspec import UNSET
from msgspec.structs import replace
from sqlalchemy import Connection

from hub.clock import localtime
from hub.settings import Settings
from office.documents.compare.clauses import Place
from office.kit.search.question import Question
from office.library.acts import Act, load_acts
from office.library.grounds import Audience, Grounds, load_grounds
from office.library.quoting import Excerpt
from office.library.search.passages import Passage, search_passages
from office.library.search.provisions import load_provisions
from office.library.sections import section_anchor
from office.library.tables import passages
from office.publishing import editions
from office.publishing.outcomes.work import current
from office.publishing.resolutions.drafts import Register, library_key
from office.publishing.resolutions.library_texts import with_text
from office.publishing.resolutions.shapes import RESOLUTIONS, PublishedResolution, Relation, Wording
from office.record.archive.outline import id_of
from office.record.life.rules import BASED_ON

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
    results = editions.every(connection, RESOLUTIONS, now, PublishedResolution)
    results = [edition for edition in results if imported or not edition.content.origin]
    if not results:
        return []
    keys = {edition.key for edition in results}
    register = Register(connection, localtime(now).date(), keys)
    keys &= register.open.keys()
    results.sort(
        key=lambda edition: (edition.day, edition.key.partition("-")[0].zfill(6)), reverse=True
    )
    found = (
        _current(edition, register, keys, tasks=tasks) for edition in results if edition.key in keys
    )
    return [
        with_text(connection, entry, entry.act) if entry.act and entry.wordings else entry
        for entry in found
    ]


def resolution(
    connection: Connection, key: str, now: int, version: int = 0
) -> PublishedResolution | None:
    """Return a public resolution with its force and progress as of now.

    A `version` that is named keeps the force and the figures of its day.
    """
    edition = editions.one(connection, RESOLUTIONS, key, now, PublishedResolution, version)
    if edition is None:
        return None
    if version and edition.content.text_digest:
        # A clerk who replaced the imported text may have done so to take something out.
        newest = editions.one(connection, RESOLUTIONS, key, now, PublishedResolution)
        if not (newest and newest.content.text_digest):
            edition = replace(edition, content=replace(edition.content, text_digest=UNSET))
    register = Register(connection, localtime(now).date(), [key])
    if key not in register.open:
        return None
    others = (relation.key for relation in register.heading(key).relations)
    public = {other for other in others if library_key(other) and versions(connection, other, now)}
    today = with_text(connection, _current(edition, register, public), register.open[key].key)
    if not version:
        return today
    relations = tuple(_public_relations(edition.content.relations, public))
    return replace(_frozen(edition), wordings=today.wordings, relations=relations)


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
    """Return the day on which each public version appeared."""
    result = editions.versions(connection, RESOLUTIONS, key, now)
    return {version: localtime(at).date() for version, at in result.items()}


def _frozen(edition: editions.Edition[PublishedResolution]) -> PublishedResolution:
    """Return an edition's resolution as it was published, with its version and time."""
    return replace(edition.content, version=edition.version, published_at=edition.shows_at)


def _current(
    edition: editions.Edition[PublishedResolution],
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
