"""Makes the annexes as parts of the minutes and as files.

Whatever draws or typesets is meant to run in a child process.
"""

from collections.abc import Iterable, Iterator
from functools import partial

from msgspec.structs import replace

from hub.catalogue import text
from hub.meeting.base import SECOND
from office.decisions.record.account import Account, Part, to_local_time
from office.decisions.record.annexes.attendance import attendance
from office.decisions.record.annexes.ballot_counts import counting
from office.decisions.record.annexes.contents import (
    AnnexContents,
    AnnexContext,
    Content,
    Drawing,
    Spreadsheet,
)
from office.decisions.record.annexes.questioning import questioning
from office.decisions.record.annexes.speeches import speaking
from office.decisions.record.annexes.votes import votes
from office.text.official.document import Annex, Block, Official, Paragraph, Picture, Style, Table
from office.text.official.files import official_pdf

PRESS = "-bao-chi"
PRESS_ROWS = 40  # more never fit on a page


def annex_contents(account: Account, language: str) -> list[AnnexContents]:
    context = AnnexContext(account, language)
    result = (make(context) for make in (attendance, votes, counting, questioning, speaking))
    return [subject for subject in result if subject]


def annexes_of(account: Account, language: str) -> tuple[Annex, ...]:
    return tuple(
        Annex(subject.title, _blocks(subject)) for subject in annex_contents(account, language)
    )


def annex_files(account: Account, language: str) -> Iterator[tuple[str, bytes]]:
    """Yield each table as CSV and XLSX and, of the open part only, the pages for the press."""
    for name, make in makers_of(account, language).items():
        if not name.endswith(".pdf") or name.endswith(f"{PRESS}.pdf"):
            yield name, make()


def makers_of(account: Account, language: str) -> dict[str, partial[bytes]]:
    """Return a function that makes each file, by its name. It can be passed to `make_file`."""
    export, makers = account.export, dict[str, partial[bytes]]()
    note = " · ".join(filter(None, (export.session.name, export.mark)))
    for subject in annex_contents(account, language):
        paper = sheet_of(account, language, subject.title, ())
        makers[f"{subject.name}.pdf"] = partial(_whole, paper, subject)
        if subject.press and account.part is Part.OPEN:
            makers[f"{subject.name}{PRESS}.pdf"] = partial(_press, paper, subject.press)
        for data in subject.data:
            makers[f"{data.name}.xlsx"] = partial(_xlsx, data, note)
            makers[f"{data.name}.csv"] = partial(_csv, data, export.mark)
    return makers


def sheet_of(account: Account, language: str, kind: str, blocks: Iterable[Block]) -> Official:
    """Return a paper about the session that gets no number of its own."""
    return Official(
        kind=kind,
        title=account.export.session.name,
        council=account.export.session.council,
        blocks=tuple(blocks),
        mark=account.export.mark,
        made_at=round(to_local_time(account.export.head.at).timestamp()) * SECOND,
        language=language,
        numbered=False,
    )


def render_drawing(drawing: Drawing) -> bytes:
    """Return a drawing as PNG. The imaging library is only imported when it is needed."""
    from office.decisions.record.annexes.charts import png_of

    return png_of(drawing)


def _block(content: Content) -> Block:
    if isinstance(content, Paragraph | Table):
        return content
    return Picture(render_drawing(content), content.description)


def _blocks(subject: AnnexContents) -> tuple[Block, ...]:
    return tuple(
        _block(content)
        for section in subject.sections
        for content in (
            Paragraph(section.title, Style.HEADING),
            *(section.brief or section.contents),
        )
    )


def _whole(paper: Official, subject: AnnexContents) -> bytes:
    return official_pdf(replace(paper, blocks=_blocks(subject)))


def _press(paper: Official, contents: tuple[Content, ...]) -> bytes:
    """Return the page for the press as PDF, with its tables shortened until it fits."""
    from office.text.official.pdf.paper import as_pdf

    blocks = tuple(map(_block, contents))
    cuts = (_cut(blocks, rows, paper.language) for rows in range(PRESS_ROWS, -1, -1))
    return as_pdf(replace(paper, blocks=blocks), (replace(paper, blocks=cut) for cut in cuts))


def _cut(blocks: tuple[Block, ...], rows: int, language: str) -> tuple[Block, ...]:
    """Shorten each table to so many rows, and add a note on how many are left out."""
    cut: list[Block] = []
    for block in blocks:
        if isinstance(block, Table) and len(block.rows) > rows:
            more = text(language, "annexes.more", count=len(block.rows) - rows)
            cut += [replace(block, rows=block.rows[:rows]), Paragraph(more, Style.BASIS)]
        else:
            cut.append(block)
    return tuple(cut)


def _xlsx(data: Spreadsheet, note: str) -> bytes:
    from office.kit.export import Export, as_xlsx

    return as_xlsx(Export(data.title, note, data.heads, data.rows))


def _csv(data: Spreadsheet, mark: str) -> bytes:
    """Return a table as CSV. `mark`, the label printed on every page, becomes a last row."""
    from hub.record.question_tables import as_csv

    rows = (data.heads, *data.rows, *([(mark,)] if mark else ()))
    return as_csv([list(map(str, row)) for row in rows])
