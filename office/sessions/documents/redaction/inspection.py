"""Looks for hidden content in a stored file and removes it, without storing pages of it."""

from collections.abc import Callable
from functools import lru_cache
from time import monotonic

from sqlalchemy import Engine

from hub.errors import UserError
from hub.settings import Settings
from office.kit.jobs import Job, Retry
from office.sessions.documents.content import Findings, Hidden, Remark, Word
from office.sessions.documents.pipeline import parts, workspace
from office.sessions.documents.pipeline.converter import OFFICE, REMOVED, Workspace, convert
from office.sessions.documents.redaction import remarks
from office.sessions.documents.redaction.outbound import KEEPS_FORMAT
from office.sessions.documents.rendering.messages import RenderedPage, Survey

READING_SECONDS = 30
_REMOVALS = frozenset(f"pipeline.removed_{kind}" for kind in REMOVED)


def inspect_rendition(job: Job, source: str, pdf: str) -> tuple[list[Remark], bool]:
    """Check a stored PDF, and `source`, the file that it was made from, for hidden content.

    Return the remarks, and whether the PDF is unsigned and names its author. A PDF that cannot be
    read gets the remark `UNCHECKED`.
    """
    try:
        with workspace.open_bench(job.settings) as bench:
            workspace.fetch(job.office, job.settings, bench, pdf)
            findings, found = _inspect(bench, job.progress)
    except Retry:
        raise
    except UserError:
        return [remarks.UNCHECKED], False
    has_author = Hidden.AUTHOR in findings.kinds
    found += [remarks.SIGNED_AUTHOR] * (has_author and findings.signed)
    found += _tracked_changes(job, source) if source != pdf else []
    return found, has_author and not findings.signed


def clean_file(
    bench: Workspace, type: str, progress: Callable[[int, int], None], *, may_convert: bool
) -> tuple[bool, bool]:
    """Clean the bench's source. Return whether a copy was made, and whether the source is signed.

    A file whose hidden content or pictures cannot be cleaned in its own format becomes a PDF, or is
    refused. So is a damaged file with pictures, and one with a password.
    """
    is_signed = False
    if type != "pdf" and type in KEEPS_FORMAT:
        has_copy, is_signed = bench.child.ask(tuple[bool | None, bool], "clean_in_format", type)
        if has_copy is not None:
            return has_copy, is_signed
    # Only the conversion shows whether a file in an old format hides text.
    may_stay = type not in KEEPS_FORMAT and not bench.child.ask(bool, "may_hold_pictures")
    if type != "pdf" and not (may_convert or may_stay or is_signed):
        raise UserError("pipeline.unknown_type")
    try:
        is_source, survey, found = convert(bench, type, "")
    except UserError as error:
        if error.reason == "pipeline.damaged" and not bench.child.ask(bool, "may_hold_pictures"):
            return False, False
        raise
    if may_stay and _REMOVALS.isdisjoint(remark.key for remark in found):
        return False, False
    hiding, trimming = _hiding_pages(bench, survey.pages, progress)
    findings = bench.child.ask(Findings, "strip")
    if not findings.needs_copy(hiding):
        return False, True
    for number in sorted(findings.pages_to_replace([*hiding, *trimming])):
        progress(number - 1, survey.pages)
        bench.child.ask(object, "redraw_page", number)
    is_signed |= findings.signed
    return bench.child.ask(bool, "save", is_signed) or not is_source, is_signed


@lru_cache(maxsize=16)  # a clerk's confirmation asks for the same files again
def read_pages(office: Engine, settings: Settings, digest: str) -> list[list[list[Word]]]:
    """Return the paragraphs of a stored PDF's pages, as many as can be read while a clerk waits."""
    deadline, with_ocr, read = monotonic() + READING_SECONDS, not parts.lacking(parts.OCR), []
    with workspace.open_bench(settings) as bench:
        workspace.fetch(office, settings, bench, digest)
        for number in range(1, bench.child.ask(Survey, "open", True).pages + 1):
            read.append(bench.child.ask(RenderedPage, "page", number, with_ocr).paragraphs)
            if monotonic() > deadline:
                break
    return read


def _hiding_pages(
    bench: Workspace, count: int, progress: Callable[[int, int], None]
) -> tuple[list[int], list[int]]:
    hiding, trimming = [], []
    for number in range(1, count + 1):
        progress(number - 1, count)
        hides, trims = bench.child.ask(tuple[bool, bool], "conceals", number)
        hiding += [number] * hides
        trimming += [number] * trims
    return hiding, trimming


def _inspect(
    bench: Workspace, progress: Callable[[int, int], None]
) -> tuple[Findings, list[Remark]]:
    hiding, _ = _hiding_pages(bench, bench.child.ask(Survey, "open", True).pages, progress)
    findings = bench.child.ask(Findings, "strip")
    return findings, remarks.describe("found", findings.kinds, {*hiding, *findings.hiding})


def _tracked_changes(job: Job, source: str) -> list[Remark]:
    """Return a remark if the original office file has tracked changes.

    Deleted text was printed struck through, so only the original shows that it was deleted.
    """
    try:
        with workspace.open_bench(job.settings) as bench:
            type = workspace.fetch(job.office, job.settings, bench, source)
            found = convert(bench, type, "").remarks if type in OFFICE else []
    except Retry:
        raise
    except UserError:
        return [remarks.UNCHECKED]
    has_changes = any(remark.key == "pipeline.removed_changes" for remark in found)
    return remarks.describe("found", [Hidden.CHANGES] * has_changes, ())
