"""Finds the clauses of a resolution that repeat a promise, so that no task is given twice."""

from msgspec.structs import replace
from sqlalchemy import Connection, select

from hub.meeting.agenda.purposes import plain
from office.casework.tasks.giving.sources import SOURCES
from office.casework.tasks.passages import Passage
from office.casework.tasks.rules import Source
from office.decisions.record.resolutions.articles import OPEN, SubmittedResolution, articles_of
from office.decisions.record.resolutions.tables import resolutions
from office.kit.changes import Change
from office.kit.council.profile import module_on
from office.kit.database.records import fetch_first
from office.kit.rights import Actor
from office.kit.tabular.cells import tidy
from office.oversight.ledger.suggestions import Link
from office.oversight.ledger.tables import Promise, links
from office.oversight.ledger.thread import list_promises
from office.papers.outgoing.tables import OutgoingPaper


def repeats(paragraph: str, promise: Promise) -> bool:
    """Return whether a paragraph names the promise's body, directly followed by its words."""
    return f" {plain(f'{promise.body} {promise.text}')} " in f" {plain(paragraph)} "


def resolution_passages(connection: Connection, key: str, actor: Actor | None) -> list[Passage]:
    """Return a resolution's articles, with the clauses marked whose tasks belong to a promise."""
    passages = SOURCES[Source.RESOLUTION](connection, key, actor)
    if not (passages and module_on("supervision")):
        return passages
    session = passages[0].origin.session
    rows = list_promises(connection, session)
    result = []
    for passage in passages:
        lines = map(tidy, passage.text.splitlines())
        covered = tuple(line for line in lines if any(repeats(line, promise) for promise in rows))
        covered_by = f"{Source.PROMISE}:{session}" if covered else ""
        result.append(replace(passage, covered=covered, covered_by=covered_by))
    return result


def link_articles(tx: Change, paper: OutgoingPaper) -> None:
    """Link an issued resolution to the promises that it repeats, unless a person has decided."""
    issued = OPEN.where(resolutions.c.paper == paper.id)
    resolution = fetch_first(tx.connection, SubmittedResolution, issued)
    if resolution is None:
        return
    articles = articles_of(tx.connection, resolution.id)
    found = (
        Link(promise.id, None, resolution.key, number)
        for promise in list_promises(tx.connection, resolution.session)
        for number, lines in articles.items()
        if any(repeats(line, promise) for line in lines)
    )
    for link in found:
        if not tx.connection.scalar(select(links.c.id).filter_by(**link._asdict()).limit(1)):
            tx.insert(links, **link._asdict(), agreed=True)
