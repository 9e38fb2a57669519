"""Word files, read as a draft, a returned paper, a text to compare and a table."""

from contextlib import suppress

from msgspec import msgpack

from hub.errors import UserError
from office.kit.tabular.formats import open_file
from office.kit.tabular.problems import Unreadable
from office.sessions.documents.compare.docx_text import read_docx_text
from office.text.official.document import Picture
from office.text.official.files import official_docx, read_draft
from office.text.official.word.round_trip import returned_in
from tests.fuzz import mutations
from tests.fuzz.packages import pack, unpack
from tests.office.kit.tabular.formats.helpers import cell, run, table, word
from tests.office.kit.tabular.formats.made import saved
from tests.office.sessions.documents.pipeline.unclean import report
from tests.office.text.official import signs
from tests.office.text.official.papers import BLOCKS, minutes, png

MUTATIONS = mutations.XML
READERS = {open_file: Unreadable, read_draft: UserError, returned_in: UserError}
PLACED = '<tcPr><gridSpan val="2"/><vMerge val="restart"/></tcPr>'
LIST = (
    '<abstractNum abstractNumId="1"><lvl ilvl="0"><start val="3"/><numFmt val="upperRoman"/>'
    '<lvlText val="Điều %1."/></lvl></abstractNum><num numId="1"><abstractNumId val="1"/></num>'
)


def seeds() -> list[bytes]:
    ours = official_docx(minutes(blocks=(*BLOCKS, Picture(png(), "Sơ đồ")), annexes=()))
    merged = table(
        cell("Một", PLACED) + cell("Hai", table(cell("Ba"))),
        '<trPr><gridBefore val="1"/></trPr>' + cell("Bốn") + cell("", "<tcPr><hMerge/></tcPr>"),
    )
    small = word(f'<p><pPr><numPr><numId val="1"/></numPr></pPr>{run("Phí")}</p>{merged}', LIST)
    with_signs = signs.word_file(*signs.LINES.values(), signs.FRACTION)
    return [small, *map(unpack, [small, ours, with_signs, report(), saved("document.docx")])]


def parse(data: bytes) -> bool:
    docx = pack(data)
    for read, refusal in READERS.items():
        with suppress(refusal):
            msgpack.encode(read(docx))  # as the result leaves its child process
    text = read_docx_text(docx)
    msgpack.encode(text)
    return text is not None
