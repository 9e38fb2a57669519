"""Stores what a clerk has decided for the public copy, and makes that copy."""

from collections import defaultdict
from collections.abc import Iterable

from msgspec import convert
from sqlalchemy import Connection, select

from hub.errors import UserError
from office.kit.changes import change
from office.kit.database.records import fetch_first
from office.kit.files.tables import files
from office.kit.jobs import Job, JobKind, Retry
from office.kit.jobs.args import RenditionArgs
from office.sessions.documents.content import Area, Findings
from office.sessions.documents.pipeline.erasure import HUB, discard
from office.sessions.documents.redaction.bars import MOST_BARS, Bar
from office.sessions.documents.redaction.outbound import is_clean, note_clean
from office.sessions.documents.redaction.tables import PublicCopy, public_copies
from office.sessions.documents.tables import renditions


def copy_of(connection: Connection, rendition: int) -> PublicCopy | None:
    return fetch_first(connection, PublicCopy, select(public_copies).filter_by(rendition=rendition))


def bars_of(copy: PublicCopy | None) -> list[Bar]:
    return convert(copy.bars, list[Bar]) if copy else []


def set_copy(
    connection: Connection,
    rendition: int,
    *,
    file: str | None,
    bars: list[Bar] | None = None,
    made: list[str] | None = None,
) -> None:
    """Update or insert a rendition's public copy. `bars` and `made` stay unless they are given.

    The bars of the file that gives way are remembered, because that may be on the portal.
    """
    values: dict[str, object] = {"file": file}
    if bars is not None:
        values["bars"] = bars
    if made is not None:
        values["made"] = made
    if (copy := copy_of(connection, rendition)) is None:
        connection.execute(public_copies.insert().values(rendition=rendition, **values))
        return
    former = copy.former | ({copy.file: copy.bars} if copy.file else {})
    kept = connection.scalars(select(files.c.digest).where(files.c.digest.in_(former)))
    values["former"] = {digest: former[digest] for digest in kept}
    connection.execute(public_copies.update().filter_by(rendition=rendition).values(values))


def set_bars(connection: Connection, rendition: int, bars: Iterable[Bar]) -> None:
    """Replace the black bars of a public copy. Its file must then be made again."""
    distinct = sorted(set(bars), key=lambda bar: (bar.page, bar.area.y, bar.area))
    if len(distinct) > MOST_BARS:
        raise UserError("redaction.too_many", limit=MOST_BARS)
    set_copy(connection, rendition, bars=distinct, file=None)


def make_copy(job: Job, rendition: int) -> None:
    with job.office.connect() as connection:
        wanted = copy_of(connection, rendition)
        pdf = connection.scalar(select(renditions.c.pdf).filter_by(id=rendition))
    if not (wanted and pdf) or wanted.file:
        return
    file = _black_out(job, rendition, pdf, bars_of(wanted))
    with change(job.office, HUB, job.now) as tx:
        current = copy_of(tx.connection, rendition)
        if current == wanted:
            set_copy(tx.connection, rendition, file=file, made=sorted({*wanted.made, file}))
            if is_clean(tx.connection, pdf):
                note_clean(tx.connection, file)
            tx.touch(public_copies, rendition)  # the portal follows
    discard(job.office, job.settings, [*wanted.made, file])  # whichever nothing refers to
    if current and current != wanted and not current.file:
        raise Retry("redaction.changed_meanwhile")


def _black_out(job: Job, rendition: int, pdf: str, bars: list[Bar]) -> str:
    """Store a PDF with the bars drawn and hidden content removed, and return its digest.

    If nothing had to change, return `pdf`.
    """
    from office.sessions.documents.pipeline import sanitizer, workspace  # a hub need not load them

    areas: dict[int, list[Area]] = defaultdict(list)
    for bar in bars:
        areas[bar.page].append(bar.area)
    with workspace.open_bench(job.settings) as bench:
        workspace.fetch(job.office, job.settings, bench, pdf)
        bench.child.ask(object, "open", True)
        findings = bench.child.ask(Findings, "strip")
        replaced = {number: areas[number] for number in findings.pages_to_replace([*areas])}
        sanitizer.replace_pages(job, bench.child, rendition, replaced)
        if not bench.child.ask(bool, "save", bool(bars) or findings.signed):
            return pdf
        return workspace.store(job.office, job.settings, bench.made, job.now)


MAKE_COPY = JobKind(
    "redaction.making",
    lambda job: make_copy(job, job.args.rendition),
    args=RenditionArgs,
    quiet=True,
    heavy=True,
)
