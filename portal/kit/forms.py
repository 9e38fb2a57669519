"""Reads the fields that all citizens' forms share. `kit/form.html` draws them."""

import io
import re
import secrets
import unicodedata

from hub.errors import UserError
from hub.web.download import safe_name
from hub.web.requests import Upload
from office.casework.feedback.photos.storage import prepare_photo
from office.kit.files.file_types import detect_type
from office.kit.forms.fields import normalize_email, normalize_phone
from office.public.submissions.store import Content
from portal.kit.proof_of_work import KEY
from portal.kit.requests import PortalRequest

MAX_TEXT = 5000
MAX_LINE = 200
MAX_ATTACHMENTS = 5
_LINE_BREAK = re.compile("\r\n|[\r\v\f\x85\u2028\u2029]")
# Control characters, lone surrogates, zero-width spaces and the marks that reverse a text.
_INVISIBLE = re.compile(
    "[\x00-\x08\x0e-\x1f\x7f-\x9f\xad\u200b\u200e\u200f\u202a-\u202e\u2060-\u2069\ud800-\udfff\ufeff]"
)


class FieldError(UserError):
    """A refusal that the macros also show beside a field, if the page gets it as `refusal`."""

    def __init__(self, field: str, reason: str, /, **values: str | int) -> None:
        super().__init__(reason, **values)
        self.field = field
        self.unfit_files: list[str] = []  # which the form must not ask for again


def form_key(request: PortalRequest) -> str:
    """Return the key of a form that came back, or a new one. The page must not be cached.

    The key identifies one submission, so that sending the form twice stores it once.
    """
    key = request.form.get("key", "")
    return key if KEY.fullmatch(key) else secrets.token_hex(16)


def clean_text(typed: str) -> str:
    """Return typed text in composed Unicode, with plain line breaks and nothing invisible."""
    return unicodedata.normalize("NFC", _INVISIBLE.sub("", _LINE_BREAK.sub("\n", typed))).strip()


def read_line(request: PortalRequest, field: str, longest: int = MAX_LINE) -> str:
    """Return a field as one cleaned line. Raise FieldError if it is too long."""
    line = " ".join(clean_text(request.form.get(field, "")).split())
    if len(line) > longest:
        raise FieldError(field, "kit.line_too_long", count=longest, over=len(line) - longest)
    return line


def read_content(request: PortalRequest, max_text: int = MAX_TEXT, **details: str) -> Content:
    """Return the fields `text`, `name`, `phone`, `email` and `address`. The text is required."""
    text = clean_text(request.form.get("text", ""))
    if not text:
        raise FieldError("text", "kit.need_text")
    if len(text) > max_text:
        raise FieldError("text", "kit.text_too_long", count=max_text, over=len(text) - max_text)
    name, address, phone, email = (
        read_line(request, field) for field in ("name", "address", "phone", "email")
    )
    if phone and not (phone := normalize_phone(phone)):
        raise FieldError("phone", "kit.bad_phone")
    if email and not (email := normalize_email(email)):
        raise FieldError("email", "kit.bad_email")
    return Content(text=text, name=name, phone=phone, email=email, address=address, details=details)


def read_files(request: PortalRequest) -> list[bytes]:
    """Return the form's PDFs as they came, and its photos without what the camera noted.

    A photo can take a second, so call this after the form's other checks.
    """
    uploads = [upload for upload in request.uploads if upload.content or upload.name]
    if len(uploads) > MAX_ATTACHMENTS:
        raise FieldError("files", "kit.many_files", count=MAX_ATTACHMENTS)
    if uploads:  # a refused form costs no allowance, so this work has a limit of its own
        request.limit("files", request.settings.portal_reports_hour)
    return list(dict.fromkeys(_read_file(request, upload) for upload in uploads))


def _read_file(request: PortalRequest, upload: Upload) -> bytes:
    """Return a PDF unchanged, or a photo without its metadata. Refuse any other file."""
    refusal = FieldError("files", "kit.bad_file", name=safe_name(upload.name))
    refusal.unfit_files.append(upload.name)
    file_type = detect_type(io.BytesIO(upload.content))
    if file_type == "pdf":
        return upload.content
    if file_type not in ("jpg", "png", "heic", "webp"):
        raise refusal
    try:
        return prepare_photo(request.settings, upload.content, for_citizen=True)
    except UserError as error:
        if error.reason != "photos.no_picture":
            raise
        raise refusal from None
