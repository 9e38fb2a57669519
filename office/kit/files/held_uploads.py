"""Holds an upload that may bear a secrecy stamp, until its uploader answers in its job's row.

Its job is refused with `HELD`. Its parts are in no backup, and expire like any other upload's.
"""

from sqlalchemy import Connection, select

from hub.settings import Settings
from office.kit.database.records import fetch_all
from office.kit.files.store import open_store, store_errors
from office.kit.files.tables import StoredUpload, uploads
from office.kit.files.uploads import part_key
from office.kit.jobs.tables import State, jobs

RELEASED = "released"  # in an upload's `args`: the uploader has said that it is no secret


def release(connection: Connection, job: int) -> None:
    """Note that a held upload is no secret, and run its job again."""
    for upload in fetch_all(connection, StoredUpload, select(uploads).filter_by(job=job)):
        args = upload.args | {RELEASED: True}
        connection.execute(uploads.update().filter_by(id=upload.id).values(args=args))
    again = {"state": State.WAITING, "due_at": 0, "attempts": 0, "outcome": None}
    connection.execute(jobs.update().filter_by(id=job).values(again))


def erase(connection: Connection, settings: Settings, job: int) -> None:
    """Delete a held upload's content, and the rows that name it."""
    for upload in fetch_all(connection, StoredUpload, select(uploads).filter_by(job=job)):
        with store_errors():
            for part in upload.parts:
                open_store(settings).delete(part_key(upload.id, part))
    connection.execute(uploads.delete().filter_by(job=job))
    connection.execute(jobs.delete().filter_by(id=job))
