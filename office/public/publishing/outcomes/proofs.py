"""Proofs: the attachments that are published with a task's report or a petition's answer.

None is public unless a clerk has chosen it.
"""

from collections import defaultdict
from collections.abc import Iterable
from functools import cached_property
from io import BytesIO

from msgspec import Struct
from sqlalchemy import Connection, Engine, Table, Text, cast, select

from hub.catalogue import text
from hub.errors import UserError
from hub.settings import Settings
from office.casework.feedback.photos.metadata import clean_photo
from office.casework.petitions.tables import answers
from office.casework.tasks.erased import erased_titles
from office.casework.tasks.tables import reports, tasks
from office.kit.files.content import read_stored_file, save_file
from office.kit.files.evidence import IMAGE_TYPES
from office.kit.files.tables import AttachedFile, attachments, files
from office.public.publishing.outcomes.tables import proofs
from office.sessions.documents.redaction.outbound import outbound_file

# Word and Excel files carry comments, tracked changes and hidden sheets that nobody has read.
FIT = ("pdf", *IMAGE_TYPES)
_ATTACHED = attachments.c.removed_at.is_(None)


class Proof(Struct, frozen=True):
    """A published file that proves a report.

    `title` is the clerk's: the file's own name stays in the office.
    """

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
    result: dict[int, tuple[Proof, ...]] = defaultdict(tuple)
    chosen = select(attachments.c.row_id, *proofs.c["title", "file"], *files.c["type", "size"])
    chosen = chosen.join_from(proofs, files).join(
        attachments, attachments.c.id == proofs.c.attachment
    )
    chosen = chosen.where(attachments.c.table_name == of.name)
    query = chosen.where(_ATTACHED)
    if ids is not None:
        query = query.where(attachments.c.row_id.in_([str(value) for value in ids]))
    for report, *facts in connection.execute(query.order_by(attachments.c.id)):
        result[int(report)] += (Proof(*facts),)
    return result


def public_copy(
    office: Engine, settings: Settings, attached: AttachedFile, now: int, language: str
) -> str:
    """Store a cleaned copy of an attachment, and return its digest.

    A photo is also made small. A PDF that cannot be opened is refused.
    """
    if attached.type in IMAGE_TYPES:
        return save_file(
            office, settings, BytesIO(clean_photo(read_stored_file(settings, attached.file))), now
        )
    try:
        return outbound_file(office, settings, attached.file)
    except UserError as error:
        reason = text(language, error.reason, **error.values)
        raise UserError("redaction.attachment_refused", name=attached.name, why=reason) from None


def lapsed_choices(connection: Connection) -> list[int]:
    """Return the chosen attachments that were removed since, or whose task is a secret."""
    of_report = attachments.join(reports, cast(reports.c.id, Text) == attachments.c.row_id)
    query = select(attachments.c.id).select_from(of_report.join(tasks))
    query = query.where(_ATTACHED, attachments.c.id == proofs.c.attachment)
    query = query.where(
        attachments.c.table_name == reports.name, tasks.c.title.not_in(erased_titles())
    )
    of_answer = select(attachments.c.id).filter_by(table_name=answers.name)
    of_answer = of_answer.where(_ATTACHED, attachments.c.id == proofs.c.attachment)
    gone = ~query.exists() & ~of_answer.exists()
    return list(connection.scalars(select(proofs.c.attachment).where(gone)))


class StandingProofs:
    """The files that are still chosen and attached. They are read when the first is asked for."""

    def __init__(self, connection: Connection) -> None:
        self._connection = connection

    @cached_property
    def _files(self) -> set[str]:
        chosen = select(proofs.c.file).join(attachments, attachments.c.id == proofs.c.attachment)
        return set(self._connection.scalars(chosen.where(_ATTACHED)))

    def among(self, published: Iterable[Proof]) -> tuple[Proof, ...]:
        return tuple(proof for proof in published if proof.file in self._files)
