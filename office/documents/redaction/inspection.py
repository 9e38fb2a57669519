"""Looks for hidden content in a stored file, without making pages of it.

Hidden content is what a file holds but its pages do not show, such as comments or covered text. A
remark is a message to the clerk about a file: a translation key with its values. The bench is a
`Workspace`: two temporary files and the child process that parses them.
"""

from collections.abc import Callable
from time import monotonic

from sqlalchemy import Engine

from hub.errors import UserError
from hub.settings import Settings
from office.documents.content import Findings, Hidden, Remark
from office.documents.pipeline import workspace
from office.documents.pipeline.converter import OFFICE, Workspace, convert
from office.documents.redaction import remarks
from office.documents.rendering.messages import Survey
from office.kit.jobs import Job, Retry

ATTACHMENT_SECONDS = 45  # a clerk waits for the page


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


def cleaned_attachment(
    office: Engine, settings: Settings, file: str, now: int
) -> tuple[str, list[Remark]]:
    """Remove a PDF's properties, and return its digest with remarks on hidden content.

    A PDF that is signed or has hidden content is returned unchanged.
    """
    deadline = monotonic() + ATTACHMENT_SECONDS

    def check_time(_done: int, _total: int) -> None:
        if monotonic() > deadline:
            raise UserError("pipeline.too_slow", limit=ATTACHMENT_SECONDS)

    with workspace.open_bench(settings) as bench:
        workspace.fetch(office, settings, bench, file)
        findings, found = _inspect(bench, check_time)
        if found or findings.signed or not bench.child.ask(bool, "save", False):
            return file, found
        return workspace.store(office, settings, bench.made, now), []


def _inspect(
    bench: Workspace, progress: Callable[[int, int], None]
) -> tuple[Findings, list[Remark]]:
    """Check every page and the structure of the PDF on the bench for hidden content."""
    count, hiding = bench.child.ask(Survey, "open", True).pages, set()
    for number in range(1, count + 1):
        progress(number - 1, count)
        if bench.child.ask(bool, "hides_content", number):
            hiding.add(number)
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
