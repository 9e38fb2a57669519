"""Reads from the change log what happened to some documents: who took which step, and when."""

from collections.abc import Iterable, Iterator
from itertools import groupby
from typing import NamedTuple

from sqlalchemy import Connection, func, select

from office.kit.changes import Revision, history
from office.kit.database.tables import changed_rows, changes
from office.sessions.documents.dossiers.folders import DossierVersion, FiledDocument
from office.sessions.documents.dossiers.tables import reminders, returns
from office.sessions.documents.tables import documents, recipients, versions

FACTS = ("kind", "number", "day", "title", "body")
SETTINGS = {"item": "moved", "offline": "offline"}


class DocumentEvent(NamedTuple):
    """What one change did to a version or its document. Each verb is the end of a catalogue key."""

    change: int
    at: int
    actor: str
    version: DossierVersion
    verbs: list[str]
    reason: str = ""
    edits: tuple[tuple[str, object, object], ...] = ()  # a fact, before and after


def document_history(connection: Connection, filed: Iterable[FiledDocument]) -> list[DocumentEvent]:
    events: list[DocumentEvent] = []
    for document in filed:
        events += [
            *_document_events(connection, document.latest),
            *_recipient_events(connection, document.latest),
        ]
        for version in document.versions:
            events += [
                *_state_events(connection, version),
                *_returns_and_reminders(connection, version),
            ]
    events.sort(key=lambda event: (-event.change, event.version.id))
    grouped = groupby(events, lambda event: (event.change, event.version.id))
    return [_merged([*group]) for _, group in grouped]


def _merged(events: list[DocumentEvent]) -> DocumentEvent:
    verbs = list(dict.fromkeys(verb for event in events for verb in event.verbs))
    reason = next((event.reason for event in events if event.reason), "")
    edits = tuple(edit for event in events for edit in event.edits)
    return events[0]._replace(verbs=verbs, reason=reason, edits=edits)


def _build_event(
    revision: Revision, version: DossierVersion, verb: str, reason: object = ""
) -> DocumentEvent:
    return DocumentEvent(revision.change, revision.at, revision.actor, version, [verb], str(reason))


def _state_events(connection: Connection, version: DossierVersion) -> Iterator[DocumentEvent]:
    for revision in history(connection, versions, version.id):
        before, after = revision.before, revision.after
        if after and not before:
            filed = _build_event(revision, version, "filed", after["reason"])
            yield filed._replace(actor=version.author)  # a job may have filed it for them
        elif after and before and after["state"] != before["state"]:
            yield _build_event(revision, version, str(after["state"]), after["withdrawn_because"])


def _returns_and_reminders(
    connection: Connection, version: DossierVersion
) -> Iterator[DocumentEvent]:
    for table, verb in ((returns, "draft"), (reminders, "reminded")):
        for entry in (
            connection.execute(select(table).filter_by(version=version.id)).mappings().all()
        ):
            first = history(connection, table, entry["id"])[0]
            yield _build_event(first, version, verb, entry.get("reason", ""))


def _document_events(connection: Connection, version: DossierVersion) -> Iterator[DocumentEvent]:
    for revision in history(connection, documents, version.document):
        if revision.before and revision.after:
            old, new = revision.before, revision.after
            if edits := tuple(
                (fact, old[fact], new[fact]) for fact in FACTS if old[fact] != new[fact]
            ):
                yield _build_event(revision, version, "edited")._replace(edits=edits)
            yield from (
                _build_event(revision, version, verb)
                for value, verb in SETTINGS.items()
                if old[value] != new[value]
            )


def _recipient_events(connection: Connection, version: DossierVersion) -> Iterator[DocumentEvent]:
    """Yield the changes to a document's recipients.

    They are searched in the log's text, because a removed recipient has no row any more.
    """
    line = func.coalesce(changed_rows.c.after, changed_rows.c.before)
    conditions = (
        changed_rows.c.table_name == recipients.name,
        line.contains(f'"document":{version.document},'),
    )
    query = (
        select(*changes.c["id", "at", "actor"]).join_from(changed_rows, changes).where(*conditions)
    )
    for change, at, actor in connection.execute(query.distinct()).all():
        yield DocumentEvent(change, at, actor, version, ["addressed"])
