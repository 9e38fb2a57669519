"""Recognises a saved e-mail of either format, and returns the documents attached to it."""

from io import BytesIO
from typing import IO

from hub.errors import UserError
from office.kit.tabular.formats.signatures import COMPOUND
from office.sessions.documents.intake.mail.attachments import Attachment, documents_among
from office.sessions.documents.intake.mail.eml import is_eml, read_eml
from office.sessions.documents.intake.mail.msg import is_msg, read_msg

MAX_BYTES = 100 << 20  # a message is parsed in memory
HEAD_BYTES = 64 << 10  # relays put many headers before the sender's


def is_mail(content: IO[bytes], name: str) -> bool:
    content.seek(0)
    head = content.read(HEAD_BYTES)
    if head.startswith(COMPOUND):
        return name.lower().endswith(".msg") or is_msg(content)
    return is_eml(head, name)


def attached_documents(content: IO[bytes], size: int) -> list[Attachment]:
    """Return the documents attached to an e-mail. Raise UserError if it has none or is broken."""
    if size > MAX_BYTES:
        raise UserError("intake.large_mail")
    content.seek(0)
    raw = content.read()
    try:
        attached = read_msg(BytesIO(raw), size) if raw.startswith(COMPOUND) else read_eml(raw)
        results = documents_among(attached)
    except UserError:
        raise
    except Exception as error:  # the parsers raise all sorts over a broken file
        raise UserError("intake.broken_mail") from error
    if not results:
        raise UserError("intake.empty_mail")
    return results
