"""Tells the documents among an e-mail's attachments from logos, cards and signatures."""

import re
from io import BytesIO
from typing import NamedTuple

from hub.errors import UserError
from office.kit.files.file_types import detect_type

MAX_PARTS = 2000
MIN_PAGE_PIXELS = (500, 700)  # the short and the long side; A4 at 72 dpi is 595 by 842
MAX_PAGE_RATIO = 2.4  # banners are wider
_NO_DOCUMENT = re.compile(r"\.(vcf|ics|p7s)$|^(OpenPGP_\w+|signature)\.asc$", re.IGNORECASE)
# The name that Outlook gives a picture of the body; forwarding may make it an attachment.
_BODY_PICTURE = re.compile(r"image\d{3}\.|Outlook-|~WRD\d+\.")
_BODY_TEXT = re.compile(r"ATT\d{5}\.(txt|html?)$")
_TECHNICAL = re.compile(r"(-signature|/pgp-encrypted|/applefile|/rfc822-headers|/delivery-status)$")
_TNEF = b"\x78\x9f\x3e\x22"


class Attachment(NamedTuple):
    name: str  # "" if the sender gave none
    content: bytes | UserError
    inline: bool = False  # shown in the message's text
    media_type: str = ""


def documents_among(attachments: list[Attachment]) -> list[Attachment]:
    return [
        _refuse_if_wrapped(attachment) for attachment in attachments if _is_document(attachment)
    ]


def _is_document(attachment: Attachment) -> bool:
    name, content, inline, media_type = attachment
    if _NO_DOCUMENT.search(name) or _BODY_TEXT.match(name) or _TECHNICAL.search(media_type):
        return False
    if isinstance(content, UserError) or not (inline or _BODY_PICTURE.match(name)):
        return True
    return not name.lower().endswith((".svg", ".emz", ".wmz")) and not _is_logo(content)


def _is_logo(content: bytes) -> bool:
    """Return whether a picture is too small or wrongly shaped for a page.

    Phones put photographed pages into the text too, so only the size tells them apart.
    """
    from office.kit.images import UNREADABLE, open_image

    if detect_type(BytesIO(content)) == "gif":
        return True
    try:
        with open_image(BytesIO(content)) as picture:
            short, long = sorted(picture.size)  # from the header; no pixel is decoded
    except UNREADABLE:
        return False
    small = short < MIN_PAGE_PIXELS[0] or long < MIN_PAGE_PIXELS[1]
    return small or short == long or long > MAX_PAGE_RATIO * short


def _refuse_if_wrapped(attachment: Attachment) -> Attachment:
    """Refuse S/MIME's and Outlook's own containers, which only a mail program opens."""
    name, content = attachment.name, attachment.content
    if isinstance(content, UserError):
        return attachment
    is_cms = name.lower() == "smime.p7m" and content.startswith(b"\x30")
    if is_cms or content.startswith((_TNEF, b"-----BEGIN PGP MESSAGE")):
        return Attachment(name, UserError("intake.wrapped_mail"))
    return attachment
