"""Annuls a number and takes its paper out of the dossiers in which delegates read it."""

from hub.catalogue import text
from office.kit.changes import Change
from office.papers.outgoing import operations as outgoing_operations
from office.papers.outgoing.tables import OutgoingPaper
from office.sessions.documents import operations
from office.sessions.documents.access import select_versions
from office.sessions.documents.rules import State
from office.sessions.documents.tables import documents, renditions, versions


def recall(tx: Change, paper: OutgoingPaper, reason: str) -> None:
    """Annul a paper's number, and withdraw the issued documents that are copies of it."""
    outgoing_operations.annul(tx, paper.id, reason)
    # The number must match too: a scan attached here by mistake is still right for its own paper.
    is_copy = (renditions.c.source == paper.pdf) & (documents.c.number == paper.notation)
    remark = text("vi", "outgoing.annulled_because", reason=reason.strip().rstrip("."))
    for version in tx.connection.execute(
        select_versions(is_copy & (versions.c.state == State.ISSUED))
    ).all():
        operations.move(tx, version.id, State.WITHDRAWN, remark)
