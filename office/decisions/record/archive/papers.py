"""Adds the session's own papers: minutes, resolutions, annexes and other outgoing papers."""

import re
from collections.abc import Iterable, Iterator
from itertools import groupby

from msgspec.structs import replace
from sqlalchemy import select

from hub.catalogue import text
from hub.clock import machine_time
from office.decisions.record.account import Part
from office.decisions.record.annexes.files import PRESS, annex_contents, annex_files
from office.decisions.record.archive.akoma import act_xml
from office.decisions.record.archive.documents import text_of
from office.decisions.record.archive.holdings import ArchivedPaper, ArchiveWriter, Group, slug
from office.decisions.record.archive.secrecy import BARRED
from office.decisions.record.minutes.files import (
    NAME,
    abridged_files,
    masked_files,
    minutes_files,
    name_of,
)
from office.decisions.record.minutes.paper import add_page_mark, official_of
from office.decisions.record.minutes.queries import load_history, minutes_of
from office.decisions.record.resolutions.adopted import AdoptedResolution, adopted_in
from office.decisions.record.resolutions.text.fragments import Fragment
from office.kit.text import capfirst
from office.papers.outgoing.closed import is_closed_paper
from office.papers.outgoing.operations import State
from office.papers.outgoing.queries import not_withheld
from office.papers.outgoing.store import list_papers
from office.papers.outgoing.tables import OutgoingPaper, outgoing, signers
from office.sessions.documents.tables import renditions
from office.text.official.document import Block, Official, Paragraph
from office.text.official.files import MAKERS, read_blocks
from office.text.privacy.private_details import mask_private

OF_THE_RECORD = ("minutes:", "resolution:")


def add_minutes(writer: ArchiveWriter) -> None:
    """Add the submitted minutes and their corrections, or else a draft."""
    account = writer.account
    if account.host:  # a body's issued minutes are among the other papers
        return
    with writer.office.connect() as connection:
        kept = {
            name_of(row.subject): row for row in load_history(connection, account.session).standing
        }
    left_out = [row for row in kept.values() if row.id in writer.private_papers]
    writer.left_out.update(row.title for row in left_out)
    if left_out:
        files = abridged_files(writer.settings, writer.office, account)
    elif account.part is Part.OPEN:
        files = masked_files(writer.settings, writer.office, account)
    else:
        files = minutes_files(writer.settings, writer.office, account.session)
    for stem, paths in _put_all(writer, Group.MINUTES, files.items()):
        if paper := kept.get(stem):  # copied again, since that compares them with their digests
            _copy_files(writer, f"{Group.MINUTES}/{stem}", paper)
        title = text(writer.language, "archive.minutes_of", session=account.export.session.name)
        holding = _describe_paper(writer, Group.MINUTES, paths, title, paper)
        if left_out and all(row.state == State.ISSUED for row in left_out):
            holding.status = "generated"
            holding.remarks = text(writer.language, "minutes.mark_abridged").capitalize()
        holding.text = _searched_text(writer, paper, read_blocks(files[f"{stem}.docx"]))
        if account.part is Part.OPEN:
            holding.text = "\n".join(map(mask_private, holding.text.split("\n")))
        writer.holdings.append(holding)


def add_closed_minutes(writer: ArchiveWriter) -> None:
    """Add the draft of the closed sittings' minutes to a whole archive.

    Those minutes are signed on paper, so the office has only their draft.
    """
    if writer.account.part is Part.OPEN or not writer.account.has_closed_part:
        return
    with writer.office.connect() as connection:
        minutes = minutes_of(connection, writer.account, writer.language)
    official = add_page_mark(minutes, official_of(minutes, minutes.entries, "", machine_time()))
    paths = _put_typeset(writer, f"{Group.MINUTES}/{NAME}-hop-kin", official)
    title = f"{official.kind.capitalize()} {official.title}"
    writer.holdings.append(_describe_paper(writer, Group.MINUTES, paths, title, None))


def add_annexes(writer: ArchiveWriter) -> None:
    account, language = writer.account, writer.language
    titles = {}
    for subject in annex_contents(account, language):
        titles[f"{subject.name}{PRESS}"] = subject.title, text(language, "archive.for_press")
        titles |= {data.name: (data.title, "") for data in subject.data}
    written = dict(_put_all(writer, Group.ANNEXES, annex_files(account, language)))
    for stem in sorted(written, key=list(titles).index):
        title, remarks = titles[stem]
        holding = _describe_paper(writer, Group.ANNEXES, written[stem], title, None)
        holding.status, holding.remarks = "generated", remarks
        writer.holdings.append(holding)


def adopted(writer: ArchiveWriter) -> list[AdoptedResolution]:
    return adopted_in(writer.settings, writer.office, writer.account)


def add_resolution(writer: ArchiveWriter, resolution: AdoptedResolution) -> None:
    """Add a resolution's files and XML: the numbered paper, its draft, or a placeholder."""
    place, official = writer.account.places[resolution.item], resolution.official
    stem = f"{place:03}-{slug(resolution.title)}"
    path = f"{Group.RESOLUTIONS}/{stem}"
    if resolution.paper is not None and resolution.paper.notation:
        paths = _copy_files(writer, path, resolution.paper)
    elif official:
        paths = _put_typeset(writer, path, _unissued(official))
    else:
        paths = [
            writer.put(f"{path}.pdf", MAKERS["pdf"](_unissued(_placeholder(writer, resolution))))
        ]
    xml = act_xml(writer.account, official or _without_text(writer, resolution), place)
    paths.append(writer.put(f"akn/resolution-{stem}.xml", xml))
    holding = _describe_paper(writer, Group.RESOLUTIONS, paths, resolution.title, resolution.paper)
    holding.item = place
    holding.text = _searched_text(writer, resolution.paper, official.blocks if official else ())
    writer.holdings.append(holding)


def _without_text(writer: ArchiveWriter, resolution: AdoptedResolution) -> Official:
    """Return an empty paper for a resolution that has no text."""
    council, mark = writer.account.export.session.council, text("vi", "archive.no_text")
    return Official(
        kind="NGHỊ QUYẾT", title=resolution.title, council=council, blocks=(), mark=mark
    )


def _placeholder(writer: ArchiveWriter, resolution: AdoptedResolution) -> Official:
    paragraphs = tuple(
        Paragraph(text("vi", key)) for key in ("archive.only_adopted", "archive.no_text")
    )
    paper, title = (
        _without_text(writer, resolution),
        re.sub(r"(?i)^(dự thảo )?nghị quyết ", "", resolution.title),
    )
    return replace(paper, title=capfirst(title), blocks=paragraphs, mark=writer.account.export.mark)


def _unissued(official: Official) -> Official:
    marks = official.mark, text("vi", "archive.mark_unissued")
    return replace(official, mark=" · ".join(filter(None, marks)))


def add_others(writer: ArchiveWriter) -> None:
    for paper in _outgoing(writer):
        if (
            paper.state == State.ISSUED
            and paper.pdf
            and not paper.subject.startswith(OF_THE_RECORD)
        ):
            if paper.id in writer.private_papers:
                writer.left_out.add(paper.title)
                continue
            paths = _copy_files(
                writer, f"{Group.DOCUMENTS}/{paper.id}-{slug(paper.notation)}", paper
            )
            writer.holdings.append(
                _describe_paper(writer, Group.DOCUMENTS, paths, paper.title, paper)
            )


def _outgoing(writer: ArchiveWriter) -> list[OutgoingPaper]:
    """Return the session's outgoing papers, without state secrets.

    The open archive has none that rests on closed business.
    """
    of_session = outgoing.c.session == writer.account.session
    if writer.account.part is Part.OPEN:
        of_session &= ~is_closed_paper()
    with writer.office.connect() as connection:
        return list_papers(connection, of_session, *not_withheld())


def _put_all(
    writer: ArchiveWriter, group: Group, files: Iterable[tuple[str, bytes]]
) -> Iterator[tuple[str, list[str]]]:
    """Write files, and yield each name without its extension with its paths, the PDF first."""
    paths = [writer.put(f"{group}/{name}", content) for name, content in files]
    for stem, same in groupby(sorted(paths), lambda path: path.rpartition(".")[0]):
        yield stem.partition("/")[2], sorted(same, key=lambda path: not path.endswith(".pdf"))


def _put_typeset(writer: ArchiveWriter, path: str, official: Official) -> list[str]:
    return [writer.put(f"{path}.{end}", make(official)) for end, make in MAKERS.items()]


def _copy_files(writer: ArchiveWriter, path: str, paper: OutgoingPaper) -> list[str]:
    kept = ((end, getattr(paper, end)) for end in MAKERS)
    return [writer.copy_stored(f"{path}.{end}", digest) for end, digest in kept if digest]


def _describe_paper(
    writer: ArchiveWriter, group: Group, paths: list[str], title: str, paper: OutgoingPaper | None
) -> ArchivedPaper:
    organ = writer.account.export.session.council
    holding = ArchivedPaper(group=group, abstract=title, files=paths, status="draft", organ=organ)
    holding.kind = text(writer.language, f"archive.group_{group}")
    if paper is not None and paper.state == State.ISSUED:
        signed = select(*signers.c["name", "capacity"]).filter_by(outgoing=paper.id)
        with writer.office.connect() as connection:
            holding.signers = tuple(map(tuple, connection.execute(signed.order_by(signers.c.id))))
        assert paper.day is not None, "an issued paper has its day"
        holding.abstract, holding.status = paper.title, "issued"
        if writer.account.part is Part.WHOLE:  # a clerk's note in the register may say anything
            holding.remarks = paper.note
        holding.number, holding.notation = paper.number, paper.notation
        holding.date, holding.recipients = paper.day.isoformat(), tuple(paper.recipients)
    if paths[0].endswith(".pdf"):
        holding.pages = _pages_of(writer, paths[0])
    return holding


def _pages_of(writer: ArchiveWriter, path: str) -> int | None:
    """Return a PDF's number of pages, or None if it cannot be read.

    It avoids PDFium, which a worker's two threads must not share.
    """
    from pyhanko.pdf_utils.misc import PdfError
    from pyhanko.pdf_utils.reader import PdfFileReader

    try:
        with (writer.folder / path).open("rb") as opened:
            return int(PdfFileReader(opened, strict=False).root["/Pages"]["/Count"])
    except PdfError, ValueError, KeyError, OSError:  # an attached scan may be anything
        return None


def _searched_text(
    writer: ArchiveWriter, paper: OutgoingPaper | None, blocks: Iterable[Block]
) -> str:
    """Return a paper's text for the viewer. If it is filed with black bars, they count here too."""
    if paper and writer.account.part is Part.OPEN:
        with writer.office.connect() as connection:
            query = BARRED.where(renditions.c.source.in_([paper.pdf, paper.docx]))
            rendition = connection.scalar(query.with_only_columns(renditions.c.id).limit(1))
        if rendition:
            return text_of(writer, rendition)
    return "\n".join(Fragment("", block).text for block in blocks)
