"""Takes hidden content out of the PDF that the child has open."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from office.documents.content import Area, Findings, Hidden, Remark
from office.documents.page_tiles import tile_rows
from office.documents.redaction import remarks
from office.documents.tables import pages
from office.kit.files.content import read_kept

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping, Sequence

    from office.documents.pipeline.children import Child
    from office.kit.jobs import Job


def clean(
    job: Job, child: Child, rendition: int, hiding: Collection[int], trimming: Collection[int]
) -> tuple[bool, list[Remark]]:
    """Return whether the child has made a copy to hand out, and what the clerk is told."""
    found = child.ask(Findings, "strip")
    hiding = {*hiding, *found.hiding}
    told = remarks.describe("removed", found.kinds, hiding)
    if found.signed and not told:  # the signature is worth more than the author's name
        return False, [remarks.SIGNED_AUTHOR] * (Hidden.AUTHOR in found.kinds)
    replaced = {*hiding, *trimming, *found.undrawn}
    if replaced or found.signed:
        replace_pages(job, child, rendition, dict.fromkeys([*replaced, *found.with_fields], ()))
    return child.ask(bool, "save", found.signed), told + [remarks.SIGNED_COPY] * found.signed


def replace_pages(
    job: Job, child: Child, rendition: int, bars: Mapping[int, Sequence[Area]]
) -> None:
    """Replace pages by the pictures that the clerk sees of them, with black bars."""
    for done, (number, areas) in enumerate(sorted(bars.items())):
        job.progress(done, len(bars))
        with job.office.connect() as connection:
            own = select(pages).filter_by(rendition=rendition, number=number)
            page = connection.execute(own).one()
            rows = tile_rows(connection, rendition, number) or [[page.picture]]
        words = [word for paragraph in page.paragraphs for word in paragraph]
        tiles = [[read_kept(job.settings, digest) for digest in row] for row in rows]
        child.ask(object, "replace_page", number, tiles, words, areas)
