"""Reads the attachments of an Outlook message (.msg), as [MS-OXMSG] lays them out."""

import struct
from typing import IO, TYPE_CHECKING

from hub.errors import UserError
from office.sessions.documents.intake.mail.attachments import MAX_PARTS, Attachment
from office.sessions.documents.intake.names import decode_name

if TYPE_CHECKING:
    from olefile import OleFileIO

_PROPERTIES, _ATTACHMENT = "__properties_version1.0", "__attach_version1.0_"
_DATA, _EMBEDDED = "__substg1.0_37010102", "__substg1.0_3701000D"
_NAMES = ("3707", "3704", "3001")  # the long, the short and the displayed one
_CONTENT_ID, _MEDIA_TYPE = "3712", "370E"
_HIDDEN, _FLAGS, _SHOWN_IN_BODY = 0x7FFE000B, 0x37140003, 0x4


def is_msg(content: IO[bytes]) -> bool:
    from olefile import OleFileIO

    content.seek(0)
    try:
        with OleFileIO(content) as message:
            return message.exists(_PROPERTIES)
    except Exception:  # the reader raises all sorts over a broken file
        return False


def read_msg(content: IO[bytes], size: int) -> list[Attachment]:
    """Return a message's attachments, and those of the messages forwarded in it.

    These are storages inside their attachment, so one listing finds all.
    """
    from olefile import OleFileIO

    content.seek(0)
    with OleFileIO(content) as message:
        storages = message.listdir(streams=False, storages=True)
        folders = ["/".join(path) for path in storages if path[-1].startswith(_ATTACHMENT)]
        streams = message.listdir()
        if len(folders) > MAX_PARTS or len(streams) > 10 * MAX_PARTS:
            raise UserError("intake.large_mail")
        if sum(message.get_size(path) for path in streams) > size:
            raise UserError("intake.broken_mail")  # cut off, or streams that share their sectors
        files = (
            folder
            for folder in folders
            if not message.exists(f"{folder}/{_EMBEDDED}/{_PROPERTIES}")
        )
        return [_attachment(message, folder) for folder in files]


def _attachment(message: OleFileIO[str], folder: str) -> Attachment:
    """Read the attachment in one storage. One without data of its own carries an error."""
    name = next(filter(None, (_text(message, folder, tag) for tag in _NAMES)), "")
    if not message.exists(f"{folder}/{_DATA}"):  # a link, or an OLE object
        return Attachment(name, UserError("intake.wrapped_mail"))
    values = dict(struct.iter_unpack("<I4xH6x", _stream(message, f"{folder}/{_PROPERTIES}")[8:]))
    inline = bool(values.get(_HIDDEN) or values.get(_FLAGS, 0) & _SHOWN_IN_BODY)
    if not values.keys() & {_HIDDEN, _FLAGS}:
        inline = bool(_text(message, folder, _CONTENT_ID))
    media_type = _text(message, folder, _MEDIA_TYPE)
    return Attachment(name, _stream(message, f"{folder}/{_DATA}"), inline, media_type)


def _text(message: OleFileIO[str], folder: str, tag: str) -> str:
    """Return a text property, which is stored in UTF-16 or in an unknown code page."""
    wide, narrow = (
        _stream(message, f"{folder}/__substg1.0_{tag}{value}") for value in ("001F", "001E")
    )
    return wide.decode("utf-16-le", "replace").rstrip("\0") or decode_name(narrow.rstrip(b"\0"))


def _stream(message: OleFileIO[str], path: str) -> bytes:
    """Return a stream's bytes, or none if it is absent. Raise UserError if it is cut off."""
    if not message.exists(path):
        return b""
    content: bytes = message.openstream(path).read()
    if len(content) != message.get_size(path):
        raise UserError("intake.broken_mail")
    return content
