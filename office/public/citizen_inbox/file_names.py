"""Masks a sender in the names of the files that officials attached to their matter."""

import re
from collections.abc import Callable, Collection, Mapping

from sqlalchemy import Connection, select

from office.kit.changes import Change, deleted_rows
from office.kit.files.tables import attachments, uploads
from office.kit.redaction import redact_texts
from office.sessions.documents.pipeline.traces import forget_name

type RowIds = Mapping[str, Collection[int]]  # by the name of their table

_EXTENSION = re.compile(r"(\.[A-Za-z][A-Za-z0-9]{1,4})?$")


def attached_to(connection: Connection, rows: RowIds) -> set[int]:
    """Return the ids of all attachments that these rows ever had."""
    places = {(table, str(id)) for table, ids in rows.items() for id in ids}
    query = select(attachments).where(
        attachments.c.table_name.in_(rows), attachments.c.row_id.in_({id for _, id in places})
    )
    found = [*map(dict, connection.execute(query).mappings())]
    found += deleted_rows(connection, attachments)
    return {int(row["id"]) for row in found if (row["table_name"], row["row_id"]) in places}


def mask_file_names(tx: Change, rows: RowIds, mask: Callable[[str], str]) -> bool:
    """Mask the names of the files of these rows, in their history, uploads, jobs and notices.

    Return whether any name has changed.
    """
    connection, changed = tx.connection, set[str]()

    def rename(name: str) -> str:
        masked = _masked_name(name, mask)
        if masked != name:
            changed.add(name)
        return masked

    for id in sorted(attached_to(connection, rows)):
        redact_texts(tx, attachments, id, ["name"], rename)
    # An upload that was refused or never finished has no attachment.
    for upload in connection.execute(select(*uploads.c["id", "name", "args"])).all():
        if upload.args.get("id") in rows.get(upload.args.get("table"), ()):
            renamed = uploads.update().filter_by(id=upload.id).values(name=rename(upload.name))
            connection.execute(renamed)
    for name in sorted(changed):
        forget_name(connection, name, None)
    return bool(changed)


def _masked_name(name: str, mask: Callable[[str], str]) -> str:
    stem, extension, *_ = _EXTENSION.split(name, maxsplit=1)
    return mask(stem) + (extension or "")
