"""Repeat a newer office's erasures of state secrets, or say where a secret is back.

A finding names the page, since a title may itself be the secret.
"""

from collections.abc import Callable, Iterator

from sqlalchemy import Table, select

from db.engine import read_only_engine
from hub.auth.restores import Finding, Later
from hub.record.folder import RecordLocation, sessions, verify_session
from office.administration.admin.backups.repeating.offices import Offices
from office.casework.feedback import store
from office.casework.feedback.rules import Reason
from office.casework.feedback.screening.erasure import erase_secret
from office.casework.feedback.screening.tables import moved
from office.casework.feedback.tables import cases, reporters
from office.kit.changes import Change
from office.kit.database.records import fetch_first
from office.kit.subjects import Subject
from office.papers.exchange.decisions import refuse_secret
from office.papers.exchange.erasure import SECRET, erase_package
from office.papers.exchange.tables import InboxMessage, State, inbox
from office.papers.incoming import paper as incoming_paper
from office.papers.incoming.tables import incoming
from office.papers.outgoing import paper as outgoing_paper
from office.papers.outgoing.tables import outgoing
from office.papers.registers.books import IN, OUT
from office.public.submissions.targets import REPORTER, name_of
from office.sessions.documents.dossiers.paths import item_path
from office.sessions.documents.dossiers.secrecy import NAMELESS, redact_documents
from office.sessions.documents.operations import mark_paper_item
from office.sessions.documents.pipeline.erasure import erase
from office.sessions.documents.pipeline.traces import NO_NAME
from office.sessions.documents.tables import documents, paper_items, renditions, versions


def repeat_marks(offices: Offices) -> Iterator[Finding]:
    columns = paper_items.c["session", "item"]
    folder = offices.settings.data_dir
    record = RecordLocation(read_only_engine(folder), folder / "keys")
    for mark in sorted(set(offices.theirs(*columns)) - set(offices.ours(*columns))):
        session, item = mark.session, mark.item
        meeting = verify_session(record, session).meeting if session in sessions(record) else None
        if meeting is None or item not in meeting.agenda:
            continue
        if offices.continued:
            with offices.change() as tx:
                mark_paper_item(tx, session, meeting, item)
        yield Finding(Later.SECRET, item_path(session, item), offices.continued)


def repeat_documents(offices: Offices) -> Iterator[Finding]:
    is_erased = renditions.c.state == "erased"
    erased = {row.id for row in offices.theirs(renditions.c.id, where=is_erased)}
    back = erased & {row.id for row in offices.ours(renditions.c.id, where=~is_erased)}
    is_nameless = documents.c.title == NAMELESS["title"]
    nameless = {row.id for row in offices.theirs(documents.c.id, where=is_nameless)}
    columns = versions.c["document", "author", "added_at"]
    for rendition in sorted(back):
        ours = offices.ours(*columns, where=versions.c.rendition == rendition)
        theirs = offices.theirs(*columns, where=versions.c.rendition == rendition)
        ids = {version.document for version in ours}
        is_same = offices.continued or not set(ours).isdisjoint(theirs)
        if is_same:
            with offices.change() as tx:
                redact_documents(tx, ids & nameless)
            erase(offices.staged, offices.settings, rendition)
        places = offices.ours(*documents.c["session", "item"], where=documents.c.id.in_(ids))
        for path in [item_path(place.session, place.item) for place in places] or [""]:
            yield Finding(Later.SECRET, path, is_same)


def repeat_reports(offices: Offices) -> Iterator[Finding]:
    """Erase the reports again that held a secret, and hide those that became letters."""
    first = reporters.c["id", "feedback"]
    our_cases = {row.id: row.feedback for row in offices.ours(*first, where=reporters.c.decides)}
    same = {
        row.feedback: our_cases.get(Subject.parse(name).id)
        for row in offices.theirs(*first, where=reporters.c.decides)
        if (name := offices.senders.get(name_of(REPORTER, row.id)))
    }
    is_secret = cases.c.reason == Reason.SECRET
    secret = {same.get(row.id) for row in offices.theirs(cases.c.id, where=is_secret)}
    secret -= {row.id for row in offices.ours(cases.c.id, where=is_secret)}
    for id in sorted(filter(None, secret)):
        with offices.change() as tx:
            erase_secret(tx, store.get_case(tx.connection, id))
        yield Finding(Later.SECRET, f"/office/feedback/{id}")
    sealed = {same.get(row.feedback) for row in offices.theirs(moved.c.feedback)}
    sealed -= {row.feedback for row in offices.ours(moved.c.feedback)}
    for id in sorted(filter(None, sealed)):
        with offices.change() as tx:
            store.amend(tx, id, public=False)
        yield Finding(Later.DENUNCIATION, f"/office/feedback/{id}", repeated=False)


def repeat_papers(offices: Offices) -> Iterator[Finding]:
    yield from _repeat_register(offices, IN, incoming, incoming_paper.erase_secret)
    yield from _repeat_register(offices, OUT, outgoing, outgoing_paper.erase_secret)


def _repeat_register(
    offices: Offices, path: str, table: Table, erase_paper: Callable[[Change, int], None]
) -> Iterator[Finding]:
    is_erased = table.c.title == NO_NAME
    erased = set(offices.theirs(table.c.id, where=is_erased))
    for row in sorted(erased.intersection(offices.ours(table.c.id, where=~is_erased))):
        if offices.continued:
            with offices.change() as tx:
                erase_paper(tx, row.id)
        yield Finding(Later.SECRET, f"{path}/{row.id}", offices.continued)


def repeat_packages(offices: Offices) -> Iterator[Finding]:
    """Erase the received packages again. The same digest means the same package."""
    columns = inbox.c["digest", "fault"]
    theirs, ours = (
        {row.digest for row in rows if row.fault and row.fault["key"] == SECRET}
        for rows in (offices.theirs(*columns), offices.ours(*columns))
    )
    for digest in sorted(theirs - ours):
        with offices.change() as tx:
            query = select(inbox).filter_by(digest=digest)
            if (package := fetch_first(tx.connection, InboxMessage, query)) is None:
                continue
            (refuse_secret if package.state == State.WAITING else erase_package)(tx, package)
        yield Finding(Later.SECRET, "")
