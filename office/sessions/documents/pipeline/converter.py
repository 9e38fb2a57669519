"""Makes a PDF of a file, by the type of its content."""

import re
import shutil
from collections.abc import Callable
from typing import IO, NamedTuple

from hub.errors import UserError
from office.sessions.documents.content import Remark
from office.sessions.documents.pipeline import libre_office, parts
from office.sessions.documents.pipeline.children import DocumentParser
from office.sessions.documents.rendering.messages import Survey
from office.sessions.documents.rendering.packages import PreparedPackage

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


class SecretWatermark(UserError):
    """The file's watermark is a secrecy stamp, so no page is made of it."""

    def __init__(self) -> None:
        super().__init__("pipeline.secret", page=1)


class Workspace(NamedTuple):
    """The two temporary files of a conversion, and the child process that parses them.

    The files have no name, so a killed worker leaves nothing behind.
    """

    source: IO[bytes]
    made: IO[bytes]
    child: DocumentParser
    still_wanted: Callable[[], None]  # ends the job if it was cancelled or erased


class ConvertedPdf(NamedTuple):
    is_source: bool
    survey: Survey
    remarks: list[Remark]


def convert(workspace: Workspace, type: str, password: str) -> ConvertedPdf:
    if type in OFFICE:
        return _from_office(workspace, type, password)
    if type in PHOTOS:
        workspace.child.ask(object, "bind_photos")
        return ConvertedPdf(False, workspace.child.ask(Survey, "open", False), [])
    if type != "pdf":
        raise UserError(_unsupported_reason(workspace.source))
    unlocked = workspace.child.ask(bool, "unlock", password)
    survey = workspace.child.ask(Survey, "open", not unlocked)
    return ConvertedPdf(not unlocked, survey, _remarks(unlocked, survey))


def _from_office(workspace: Workspace, type: str, password: str) -> ConvertedPdf:
    """Clean an office file, convert it with LibreOffice, and note what was removed."""
    _refuse_stamped(workspace, type)
    if lacking := parts.lacking(parts.JAIL, parts.NAMESPACES, OFFICE[type], parts.FONTS):
        if parts.CONTAINER in lacking:
            raise UserError(parts.CONTAINER.key)
        raise UserError("pipeline.part_missing", command=parts.command_for(lacking))
    file = workspace.child.ask(PreparedPackage, "prepare", type)
    had_password = file.locked and bool(password)
    if file.type == "ooxml":
        file = _decrypt(workspace, file, password)
        _refuse_stamped(workspace, file.type)
    removed = {*file.removed, *_export(workspace, file, "pdf", password)}
    survey = workspace.child.ask(Survey, "open", False)
    remarks = _remarks(had_password, survey)
    remarks += [Remark(f"pipeline.removed_{kind}") for kind in REMOVED if kind in removed]
    if survey.encodings:  # without the old fonts, the pictures show Western letters
        _retype(workspace, file, password)
        survey = workspace.child.ask(Survey, "open", False)
    return ConvertedPdf(False, survey, remarks)


def _refuse_stamped(workspace: Workspace, type: str) -> None:
    """Raise `SecretWatermark` if a word processor's file has a secrecy stamp as its watermark."""
    if OFFICE[type] == parts.WRITER and workspace.child.ask(bool, "has_secret_watermark", type):
        raise SecretWatermark


def _export(workspace: Workspace, file: PreparedPackage, to: str, password: str = "") -> list[str]:
    """Run LibreOffice, and return the kinds of content that it removed."""
    password = password if file.locked else ""
    result = libre_office.convert(
        workspace.source, file.type, workspace.made, to, password, file.may_hide_text
    )
    if not result.succeeded:
        wrong = "pipeline.wrong_password" if password else "pipeline.password"
        raise UserError(wrong if file.locked else "pipeline.crashed")
    return result.removed


def _decrypt(workspace: Workspace, file: PreparedPackage, password: str) -> PreparedPackage:
    """Replace the source by the package within it, so that it is cleaned like any other."""
    _export(workspace, file, "decrypted", password)
    workspace.made.seek(0)
    workspace.source.seek(0)
    workspace.source.truncate()
    with open(workspace.source.fileno(), "wb", closefd=False) as copy:
        shutil.copyfileobj(workspace.made, copy)
    workspace.still_wanted()
    return workspace.child.ask(PreparedPackage, "prepare", file.type)


def _retype(workspace: Workspace, file: PreparedPackage, password: str) -> None:
    """Convert text in old Vietnamese fonts to Unicode, and make the PDF again."""
    workspace.still_wanted()
    _export(workspace, file, "flat", password)
    workspace.child.ask(object, "retype")
    workspace.still_wanted()
    _export(workspace, PreparedPackage("xml"), "pdf")


def _remarks(unlocked: bool, survey: Survey) -> list[Remark]:
    old = Remark("pipeline.old_font", {"encoding": ", ".join(survey.encodings)})
    return [Remark("pipeline.unlocked")] * unlocked + [old] * bool(survey.encodings)


def _unsupported_reason(source: IO[bytes]) -> str:
    source.seek(0)
    head = source.read(4096)
    if not head.strip():
        return "pipeline.empty"
    if re.search(rb"(?i)<(!doctype html|html|body|table)[\s>]", head):
        return "pipeline.web_page"
    is_package = head.startswith(b"PK") and re.search(rb"Content_Types|_rels/|word/|xl/", head)
    return "pipeline.damaged" if is_package else "pipeline.unknown_type"
