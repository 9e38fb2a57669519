"""Makes a PDF of a file, by the type of its content."""

from __future__ import annotations

import re
import shutil
from typing import IO, TYPE_CHECKING, NamedTuple

from hub.errors import UserError
from office.documents.content import Remark
from office.documents.pipeline import libre_office, parts
from office.documents.rendering.messages import Survey
from office.documents.rendering.packages import PreparedPackage

if TYPE_CHECKING:
    from collections.abc import Callable

    from office.documents.pipeline.children import DocumentParser

PHOTOS = ("png", "jpg", "gif", "tif", "webp", "heic")
# The part of LibreOffice that opens each type.
OFFICE = {
    **dict.fromkeys(("docx", "doc", "rtf", "odt", "txt", "ooxml"), parts.WRITER),
    **dict.fromkeys(("xlsx", "xls", "ods"), parts.CALC),
    **dict.fromkeys(("pptx", "ppt", "odp"), parts.IMPRESS),
}
# What an office file may hold and its PDF does not, in the order of the remarks.
REMOVED = (
    "changes",
    "comments",
    "hidden_text",
    "hidden_sheets",
    "hidden_cells",
    "hidden_slides",
    "notes",
)


class Stamped(UserError):
    """The file's watermark is a secrecy stamp, so no page is made of it."""

    def __init__(self) -> None:
        super().__init__("pipeline.secret", page=1)


class Bench(NamedTuple):
    """Two files without a name, of which a killed worker leaves nothing, and who parses them."""

    source: IO[bytes]
    made: IO[bytes]
    child: DocumentParser
    still_wanted: Callable[[], None]  # ends the job if it was cancelled or erased


class ConvertedPdf(NamedTuple):
    """A PDF that the child has open: the source itself, or what was made of it."""

    is_source: bool
    survey: Survey
    remarks: list[Remark]


def convert(bench: Bench, type: str, password: str) -> ConvertedPdf:
    if type in OFFICE:
        return _from_office(bench, type, password)
    if type in PHOTOS:
        bench.child.ask(object, "bind_photos")
        return ConvertedPdf(False, bench.child.ask(Survey, "open", False), [])
    if type != "pdf":
        raise UserError(_why_not(bench.source))
    unlocked = bench.child.ask(bool, "unlock", password)
    survey = bench.child.ask(Survey, "open", not unlocked)
    return ConvertedPdf(not unlocked, survey, _remarks(unlocked, survey))


def _from_office(bench: Bench, type: str, password: str) -> ConvertedPdf:
    _refuse_stamped(bench, type)
    if lacking := parts.lacking(parts.JAIL, parts.NAMESPACES, OFFICE[type], parts.FONTS):
        if parts.CONTAINER in lacking:
            raise UserError(parts.CONTAINER.key)
        raise UserError("pipeline.part_missing", command=parts.command_for(lacking))
    file = bench.child.ask(PreparedPackage, "prepare", type)
    had_password = file.locked and bool(password)
    if file.type == "ooxml":
        file = _decrypt(bench, file, password)
        _refuse_stamped(bench, file.type)
    removed = {*file.removed, *_export(bench, file, "pdf", password)}
    survey = bench.child.ask(Survey, "open", False)
    remarks = _remarks(had_password, survey)
    remarks += [Remark(f"pipeline.removed_{kind}") for kind in REMOVED if kind in removed]
    if survey.encodings:  # without the old fonts, the pictures show Western letters
        _retype(bench, file, password)
        survey = bench.child.ask(Survey, "open", False)
    return ConvertedPdf(False, survey, remarks)


def _refuse_stamped(bench: Bench, type: str) -> None:
    if OFFICE[type] == parts.WRITER and bench.child.ask(bool, "has_secret_watermark", type):
        raise Stamped


def _export(bench: Bench, file: PreparedPackage, to: str, password: str = "") -> list[str]:
    """Run LibreOffice, and return the kinds of content that it removed."""
    password = password if file.locked else ""
    result = libre_office.convert(
        bench.source, file.type, bench.made, to, password, file.may_hide_text
    )
    if not result.succeeded:
        wrong = "pipeline.wrong_password" if password else "pipeline.password"
        raise UserError(wrong if file.locked else "pipeline.crashed")
    return result.removed


def _decrypt(bench: Bench, file: PreparedPackage, password: str) -> PreparedPackage:
    """Replace the source by the package within it, so that it is cleaned like any other."""
    _export(bench, file, "decrypted", password)
    bench.made.seek(0)
    bench.source.seek(0)
    bench.source.truncate()
    with open(bench.source.fileno(), "wb", closefd=False) as copy:
        shutil.copyfileobj(bench.made, copy)
    bench.still_wanted()
    return bench.child.ask(PreparedPackage, "prepare", file.type)


def _retype(bench: Bench, file: PreparedPackage, password: str) -> None:
    bench.still_wanted()
    _export(bench, file, "flat", password)
    bench.child.ask(object, "retype")
    bench.still_wanted()
    _export(bench, PreparedPackage("xml"), "pdf")


def _remarks(unlocked: bool, survey: Survey) -> list[Remark]:
    old = Remark("pipeline.old_font", {"encoding": ", ".join(survey.encodings)})
    return [Remark("pipeline.unlocked")] * unlocked + [old] * bool(survey.encodings)


def _why_not(source: IO[bytes]) -> str:
    source.seek(0)
    head = source.read(4096)
    if not head.strip():
        return "pipeline.empty"
    if re.search(rb"(?i)<(!doctype html|html|body|table)[\s>]", head):
        return "pipeline.web_page"
    is_package = head.startswith(b"PK") and re.search(rb"Content_Types|_rels/|word/|xl/", head)
    return "pipeline.damaged" if is_package else "pipeline.unknown_type"
