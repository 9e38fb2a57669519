"""Removes hidden content from the PDF that the parsing child process has open.

A page that hides something is replaced by its picture, taken from the file's rendition, its stored
pages.
"""

from collections.abc import Collection, Mapping, Sequence

from office.kit.files.content import read_stored_file
from office.kit.jobs import Job
from office.sessions.documents.content import Area, Findings, Hidden, Remark
from office.sessions.documents.page_tiles import tile_rows
from office.sessions.documents.pipeline.children import DocumentParser
from office.sessions.documents.queries import get_page
from office.sessions.documents.redaction import remarks


def clean(
    job: Job,
    child: DocumentParser,
    rendition: int,
    hiding: Collection[int],
    trimming: Collection[int],
) -> tuple[bool, list[Remark]]:
    """Remove hidden content. Return whether the child made a cleaned copy, and remarks on it.

    `hiding` and `trimming` are the pages that hide content or cut some off.
    """
    findings = child.ask(Findings, "strip")
    if not findings.needs_copy(hiding):
        return False, [remarks.SIGNED_AUTHOR] * (Hidden.AUTHOR in findings.kinds)
    removed = remarks.describe("removed", findings.kinds, {*hiding, *findings.hiding})
    if findings.signed:
        removed += [remarks.PICTURES] * (Hidden.PICTURES in findings.kinds) + [remarks.SIGNED_COPY]
    replaced = findings.pages_to_replace([*hiding, *trimming])
    replace_pages(job, child, rendition, dict.fromkeys(replaced, ()))
    return child.ask(bool, "save", findings.signed), removed


def replace_pages(
    job: Job, child: DocumentParser, rendition: int, bars: Mapping[int, Sequence[Area]]
) -> None:
    for done, (number, areas) in enumerate(sorted(bars.items())):
        job.progress(done, len(bars))
        with job.office.connect() as connection:
            page = get_page(connection, rendition, number)
            rows = tile_rows(connection, rendition, number) or [[page.picture]]
        words = [word for paragraph in page.paragraphs for word in paragraph]
        tiles = [[read_stored_file(job.settings, digest) for digest in row] for row in rows]
        child.ask(object, "replace_page", number, tiles, words, areas)
