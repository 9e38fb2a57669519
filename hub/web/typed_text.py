"""Count typed text, refuse it when it is too long, and give it back after a refusal."""

import re
import unicodedata
from collections.abc import Iterable
from html import unescape

from markupsafe import Markup
from starlette.responses import Response

from hub.catalogue import text
from hub.errors import UserError

UNSENT_PLACE = "<!--unsent-->"  # every base template has it
_UNSENT = Markup('<section class="unsent-text"><p><b>{}</b></p>{}</section>')
_CODE = re.compile(r"[\d ]{1,12}")  # from a display or a phone, and not worth copying


def normalized(typed: str) -> str:
    """Compose accents and unify line breaks, so that each counts as one character."""
    return unicodedata.normalize("NFC", typed.replace("\r\n", "\n"))


def within(typed: str, limit: int) -> str:
    """Return the whole text, normalized, or raise UserError if it is too long."""
    typed = normalized(typed)
    if (count := len(typed.strip())) > limit:
        raise UserError("parts.too_long", count=count, limit=limit)
    return typed


def one_line(typed: str) -> str:
    return " ".join(normalized(typed).split())


def with_unsent(response: Response, language: str, typed: Iterable[str]) -> Response:
    """Add to a refusal's page those typed texts that it does not show already."""
    if response.status_code < 400 or response.media_type != "text/html":
        return response
    page = bytes(response.body).decode()
    shown = one_line(unescape(page))
    texts = (value for value in typed if not _CODE.fullmatch(value))
    if lost := [value for value in texts if one_line(value) not in shown]:
        quotes = Markup().join(map(Markup("<blockquote>{}</blockquote>").format, lost))
        section = _UNSENT.format(text(language, "doors.unsent_text"), quotes)
        response.body = page.replace(UNSENT_PLACE, section, 1).encode(errors="replace")
        response.headers["content-length"] = str(len(response.body))
    return response
