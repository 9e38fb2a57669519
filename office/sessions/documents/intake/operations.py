"""Takes in a file, or each file of a ZIP or e-mail, exactly once. The container is never kept."""

from collections.abc import Callable

from msgspec import Struct, to_builtins
from sqlalchemy import Connection, Engine, exists, select

from db.engine import write
from hub.clock import machine_time
from hub.errors import UserError
from hub.meeting.base import HUB_ACTOR
from hub.settings import Settings
from hub.web.download import safe_name
from office.kit.files.content import save_file
from office.kit.files.file_types import with_extension
from office.kit.files.tables import files
from office.sessions.documents.content import Remark
from office.sessions.documents.intake.agenda import stored_agenda
from office.sessions.documents.intake.archives import Unpacker, UploadedFile
from office.sessions.documents.intake.auto_file import queue_sorting
from office.sessions.documents.intake.guessing.items import item_in_path
from office.sessions.documents.intake.queue import active_versions, in_stage
from office.sessions.documents.intake.tables import Stage, intake_files
from office.sessions.documents.pipeline import start_rendition
from office.sessions.documents.tables import renditions, versions


class Delivery(Struct, frozen=True, kw_only=True):
    """Who hands files in, and for which session, item or document.

    They have declared that the files hold no state secret.
    """

    session: int
    owner: str = HUB_ACTOR
    item: str = ""
    document: int | None = None
    placed: str = ""  # the agenda item that the file's path names
    send: bool = False  # issue it without approval, as for an invitation's files


def take(
    office: Engine,
    settings: Settings,
    delivery: Delivery,
    whole: UploadedFile,
    progress: Callable[[int], None] = lambda _: None,
) -> None:
    """Unpack a file, then store and admit each file that is new.

    It reads the whole file, so a hub must not run it.
    """
    for number, file in enumerate(Unpacker(settings, whole.size).unpack(whole)):
        progress(number)
        with office.connect() as connection:
            if _is_taken(connection, file):  # saved again, an erased secret would be back
                continue
        content, digest = file.content, ""
        if not isinstance(content, UserError):
            digest = save_file(office, settings, content, machine_time())
        with write(office) as connection:
            admit(connection, delivery, file, digest)


def admit(connection: Connection, delivery: Delivery, file: UploadedFile, digest: str = "") -> None:
    """Record a stored file and queue its rendition, or record that it is a copy or was refused."""
    if _is_taken(connection, file):
        return
    if isinstance(file.content, UserError):
        reason = to_builtins(Remark(file.content.reason, file.content.values))
        outcome = {"stage": Stage.REFUSED, "name": file.name, "why": reason}
    elif known := _existing_rendition(connection, delivery, digest):
        outcome = {"stage": Stage.COPY, "rendition": known}
    else:
        started = _start_reading(connection, delivery, digest, file.name)
        outcome = {"stage": Stage.READING, "rendition": started}
    placed = item_in_path(file.path, stored_agenda(connection, delivery.session)) or delivery.placed
    facts = {"origin": file.place, "size": min(file.size, 1 << 62), "arrived_at": machine_time()}
    connection.execute(
        intake_files.insert(), to_builtins(delivery) | facts | outcome | {"placed": placed}
    )


def _is_taken(connection: Connection, file: UploadedFile) -> bool:
    return bool(connection.scalar(select(intake_files.c.id).filter_by(origin=file.place)))


def _existing_rendition(connection: Connection, delivery: Delivery, digest: str) -> int | None:
    """Return the session's rendition of the same file, if one is filed or under way."""
    filed = active_versions(delivery.session)
    if delivery.document:  # going back to an earlier text makes a new version
        newest = filed.where(versions.c.document == delivery.document)
        filed = newest.order_by(versions.c.number.desc()).limit(1)
    same = select(renditions.c.id).filter_by(source=digest)
    under_way = exists().where(
        intake_files.c.rendition == renditions.c.id,
        in_stage(delivery.session, Stage.READING, Stage.REVIEW),
    )
    shelved = renditions.c.id.in_(select(filed.subquery().c.rendition))
    found: int | None = connection.scalar(same.where(under_way | shelved).limit(1))
    return found


def _start_reading(connection: Connection, delivery: Delivery, digest: str, name: str) -> int:
    """Close earlier unfiled uploads of the same file, queue a rendition, and return its id."""
    tried = select(renditions.c.id).filter_by(source=digest)
    earlier = intake_files.update().where(intake_files.c.rendition.in_(tried))
    replaced = earlier.filter_by(session=delivery.session).where(
        intake_files.c.stage != Stage.FILED
    )
    connection.execute(replaced.values(stage=Stage.CLOSED))
    type = connection.scalar(select(files.c.type).filter_by(digest=digest))
    true_name = safe_name(with_extension(name, type)) if type else name
    owner = None if delivery.owner == HUB_ACTOR else delivery.owner
    rendition = start_rendition(connection, digest, true_name, owner)
    queue_sorting(connection)
    return rendition
