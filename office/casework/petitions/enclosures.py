"""The files of a petition's whole matter, and the choice of those that its body may open.

A file may name a voter and cannot be masked, so none leaves the council until a clerk chooses it.
"""

from sqlalchemy import Connection, select

from hub.errors import NotFound
from office.casework.petitions.tables import Petition, enclosures, petitions
from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.kit.files.tables import StoredAttachment, attachments


class MatterFile(StoredAttachment, frozen=True):
    code: str
    is_enclosed: bool


def list_files(connection: Connection, petition: Petition) -> list[MatterFile]:
    own = (petitions.c.id == petition.id) | (petitions.c.merged_into == petition.id)
    family = select(*petitions.c["id", "parent", "code"]).where(own).cte(recursive=True)
    parents = select(*petitions.c["id", "parent", "code"]).where(petitions.c.id == family.c.parent)
    family = family.union(parents)
    is_enclosed = attachments.c.id.in_(select(enclosures.c.attachment)).label("is_enclosed")
    query = select(attachments, family.c.code, is_enclosed).where(
        attachments.c.table_name == petitions.name,
        attachments.c.row_id == family.c.id.cast(attachments.c.row_id.type),
        attachments.c.removed_at.is_(None),
    )
    return fetch_all(connection, MatterFile, query.order_by(attachments.c.id))


def list_enclosed(connection: Connection, petition: Petition) -> list[MatterFile]:
    return [file for file in list_files(connection, petition) if file.is_enclosed]


def choose(tx: Change, petition: Petition, attachment: int, *, enclosed: bool) -> None:
    files = {file.id: file for file in list_files(tx.connection, petition)}
    if attachment not in files:
        raise NotFound
    if enclosed and not files[attachment].is_enclosed:
        tx.insert(enclosures, attachment=attachment)
    elif files[attachment].is_enclosed and not enclosed:
        tx.delete(enclosures, attachment)
