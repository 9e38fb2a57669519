"""What happened to some documents, read from the log: who took which step, and when."""

from __future__ import annotations

from itertools import groupby
from typing import TYPE_CHECKING, NamedTuple

from sqlalchemy import func, select

from office.documents.dossiers.tables import reminders, returns
from office.documents.tables import documents, recipients, versions
from office.kit.changes import history
from office.kit.database.tables import changed_rows, changes

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator

    from sqlalchemy import Connection

    from office.documents.dossiers.folders import Paper, Version
    from office.kit.changes import Revision

FACTS = ("kind", "number", "day", "title", "body")
SETTINGS = {"item": "moved", "offline": "offline"}


class Deed(NamedTuple):
    """What one change did to one version, or to its document; `verbs` end keys of the words."""

    change: int
    at: int
    actor: str
    version: Version
    verbs: list[str]
    reason: str = ""
    edits: tuple[tuple[str, object, object], ...] = ()  # a fact, before and after


def story_of(connection: Connection, papers: Iterable[Paper]) -> list[Deed]:
    """Return the deeds, the latest first."""
    deeds: list[Deed] = []
    for paper in papers:
        deeds += [*_of_document(connection, paper.latest), *_addressings(connection, paper.latest)]
        for row in paper.versions:
            deeds += [*_steps(connection, row), *_asides(connection, row)]
    deeds.sort(key=lambda deed: (-deed.change, deed.version.id))
    return [_merged([*own]) for _, own in groupby(deeds, lambda it: (it.change, it.version.id))]


def _merged(deeds: list[Deed]) -> Deed:
    verbs = list(dict.fromkeys(verb for deed in deeds for verb in deed.verbs))
    reason = next((deed.reason for deed in deeds if deed.reason), "")
    edits = tuple(edit for deed in deeds for edit in deed.edits)
    return deeds[0]._replace(verbs=verbs, reason=reason, edits=edits)


def _deed(revision: Revision, row: Version, verb: str, reason: object = "") -> Deed:
    return Deed(revision.change, revision.at, revision.actor, row, [verb], str(reason))


def _steps(connection: Connection, row: Version) -> Iterator[Deed]:
    for one in history(connection, versions, row.id):
        if one.after and not one.before:
            yield _deed(one, row, "filed", one.after["reason"])
        elif one.after and one.before and one.after["state"] != one.before["state"]:
            yield _deed(one, row, str(one.after["state"]), one.after["withdrawn_because"])


def _asides(connection: Connection, row: Version) -> Iterator[Deed]:
    for table, verb in ((returns, "draft"), (reminders, "reminded")):
        for aside in connection.execute(select(table).filter_by(version=row.id)).mappings().all():
            first = history(connection, table, aside["id"])[0]
            yield _deed(first, row, verb, aside.get("reason", ""))


def _of_document(connection: Connection, row: Version) -> Iterator[Deed]:
    for one in history(connection, documents, row.document):
        if one.before and one.after:
            old, new = one.before, one.after
            if edits := tuple((it, old[it], new[it]) for it in FACTS if old[it] != new[it]):
                yield _deed(one, row, "edited")._replace(edits=edits)
            yield from (
                _deed(one, row, verb) for it, verb in SETTINGS.items() if old[it] != new[it]
            )


def _addressings(connection: Connection, row: Version) -> Iterator[Deed]:
    """Only the log still knows a recipient who was taken off."""
    line = func.coalesce(changed_rows.c.after, changed_rows.c.before)
    own = changed_rows.c.table_name == recipients.name, line.contains(f'"document":{row.document},')
    made = select(*changes.c["id", "at", "actor"]).join_from(changed_rows, changes).where(*own)
    for change, at, actor in connection.execute(made.distinct()).all():
        yield Deed(change, at, actor, row, ["addressed"])
