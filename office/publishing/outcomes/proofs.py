"""The files that prove a report in public. None is public unless a clerk has chosen it."""

from __future__ import annotations

from collections import defaultdict
from io import BytesIO
from typing import TYPE_CHECKING, Any

from msgspec import Struct
from sqlalchemy import Text, cast, select

from hub.catalogue import text
from hub.meeting.base import Refused
from office.documents.pipeline.traces import NO_NAME
from office.feedback.photos.cleaning import cleaned
from office.kit.files.content import read_kept, save_file
from office.kit.files.evidence import PICTURES
from office.kit.files.tables import attachments, files
from office.petitions.tables import answers
from office.publishing.outcomes.tables import proofs
from office.tasks.tables import reports, tasks

if TYPE_CHECKING:
    from collections.abc import Iterable

    from sqlalchemy import Connection, Engine, Row, Table

    from hub.settings import Settings

# Word and Excel files carry comments, tracked changes and hidden sheets that nobody has read.
FIT = ("pdf", *PICTURES)
_ATTACHED = attachments.c.removed_at.is_(None)


class Proof(Struct, frozen=True):
    """`title` is the clerk's: the file's own name stays in the office."""

    title: str
    file: str
    type: str  # pdf or jpg
    size: int

    @property
    def path(self) -> str:
        return f"/evidence/{self.file}"


def proofs_of(
    connection: Connection, ids: Iterable[int] | None, of: Table = reports
) -> dict[int, tuple[Proof, ...]]:
    """Return the chosen files of some reports, or of answers to petitions. None asks for all."""
    found: dict[int, tuple[Proof, ...]] = defaultdict(tuple)
    chosen = select(attachments.c.row_id, *proofs.c["title", "file"], *files.c["type", "size"])
    chosen = chosen.join_from(proofs, files).join(
        attachments, attachments.c.id == proofs.c.attachment
    )
    chosen = chosen.where(attachments.c.table_name == of.name)
    own = chosen.where(_ATTACHED)
    if ids is not None:
        own = own.where(attachments.c.row_id.in_([str(it) for it in ids]))
    for report, *facts in connection.execute(own.order_by(attachments.c.id)):
        found[int(report)] += (Proof(*facts),)
    return found


def public_copy(
    office: Engine, settings: Settings, attached: Row[Any], now: int, language: str
) -> str:
    """A photo loses what its camera has noted. A PDF with hidden content is refused."""
    from office.documents.redaction.inspection import cleaned_attachment  # rarely needed

    if attached.type in PICTURES:
        return save_file(
            office, settings, BytesIO(cleaned(read_kept(settings, attached.file))), now
        )
    try:
        file, problems = cleaned_attachment(office, settings, attached.file, now)
        if not problems:
            return file
        why = " ".join(text(language, one.key, **one.values) for one in problems)
    except Refused as refusal:
        why = text(language, refusal.reason, **refusal.values)
    raise Refused("redaction.attachment_refused", name=attached.name, why=why)


def lapsed(connection: Connection) -> list[int]:
    """Return the choices whose file was taken from its paper, or whose task is a secret."""
    of_report = attachments.join(reports, cast(reports.c.id, Text) == attachments.c.row_id)
    standing = select(attachments.c.id).select_from(of_report.join(tasks))
    standing = standing.where(_ATTACHED, attachments.c.id == proofs.c.attachment)
    standing = standing.where(attachments.c.table_name == reports.name, tasks.c.title != NO_NAME)
    of_answer = select(attachments.c.id).filter_by(table_name=answers.name)
    of_answer = of_answer.where(_ATTACHED, attachments.c.id == proofs.c.attachment)
    gone = ~standing.exists() & ~of_answer.exists()
    return list(connection.scalars(select(proofs.c.attachment).where(gone)))
