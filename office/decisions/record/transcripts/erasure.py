"""Erases the words spoken on an item in the very transaction that marks it a state secret."""

from sqlalchemy import Connection, select

from office.decisions.record.transcripts.storage import remove
from office.decisions.record.transcripts.tables import Origin, transcripts
from office.kit.jobs import JobKind, enqueue
from office.sessions.documents.pipeline.traces import overwrite_deleted
from office.sessions.documents.tables import paper_items

OVERWRITE = JobKind("transcripts.overwrite", lambda job: overwrite_deleted(job.office), attempts=30)


def follow_mark(connection: Connection, id: object) -> None:
    """Erase the transcripts of an item that was marked secret. `id` is its row in `paper_items`.

    If that row is gone, the mark was taken back. Then delete all placeholders for withheld
    speeches, so that the transcribing job considers them again.
    """
    mark = connection.execute(select(paper_items).filter_by(id=id)).first()
    if mark is None:
        connection.execute(transcripts.delete().filter_by(origin=Origin.WITHHELD))
        return
    rows = connection.execute(select(*transcripts.c["id", "under"]).filter_by(session=mark.session))
    secret = [row.id for row in rows if mark.item in row.under]
    for transcript_id in secret:
        remove(connection, transcript_id)
    if secret:
        enqueue(connection, OVERWRITE)
