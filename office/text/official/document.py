"""What an official paper is made of; PDF, DOCX and the pages draw the same parts."""

from collections.abc import Iterable
from enum import StrEnum, auto
from typing import Literal, NamedTuple

from msgspec import Struct

# The empty signature fields that every PDF has for the organisation, beside those of its signers.
# "Số:" and the place are printed: the fields take "12/NQ-HĐND" and "ngày 05 tháng 12 năm 2026",
# from their left edge, in 13 pt.
NUMBER_FIELD, DATE_FIELD, SEAL_FIELD = "number", "date", "seal"

# On a `Printout`, a table cell that holds only one of these is drawn as a tick box.
EMPTY = "\u2610"
TICKED = "\u2612"
MAKER = "Nghị Trường"  # the program, as a PDF names it
DOTS = "…………"  # a blank to fill in by hand

# A text in runs, each with its formatting: some of "biu", for bold, italic and underlined.
Runs = tuple[tuple[str, str], ...]


class Style(StrEnum):
    BODY = auto()
    PART = auto()  # bold capitals: "I. THÀNH PHẦN"
    HEADING = auto()  # bold, kept with the next paragraph
    BASIS = auto()  # italic: "Căn cứ …;"
    CENTRED = auto()  # bold, in the middle: "QUYẾT NGHỊ:"


class Paragraph(Struct, frozen=True, tag=True):
    """A paragraph. `bold` are phrases of its text; `key` finds it again in an edited DOCX.

    `runs` say more than `bold` can, and replace it. With an `inset`, that is drawn instead, and the
    text stands for it where only words fit.
    """

    text: str
    style: Style = Style.BODY
    bold: tuple[str, ...] = ()
    key: str = ""
    runs: Runs = ()
    inset: Table | Picture | None = None


class Cell(NamedTuple):
    """A cell that is merged or has its own formatting. The heads, if any, are row 0."""

    row: int
    column: int
    width: int
    height: int
    runs: Runs


class Table(Struct, frozen=True, tag=True):
    """A table whose heads repeat on each page; `widths` are shares of the line."""

    heads: tuple[str, ...]
    rows: tuple[tuple[str, ...], ...]
    widths: tuple[float, ...] = ()
    cells: tuple[Cell, ...] = ()


class Picture(Struct, frozen=True, tag=True):
    """A PNG or JPEG without transparency, and what it shows in words."""

    png: bytes
    description: str
    width: int = 0  # millimetres; else as wide as the line


Block = Paragraph | Table | Picture


class Origin(Struct, frozen=True):
    """What a DOCX stores about the paper that it was made from, so that edits can be detected.

    It holds the paper's name and checksums of its parts, but no words.
    """

    paper: str
    texts: tuple[str, ...]  # for each block of the body
    formats: tuple[str, ...] = ()  # likewise
    parts: dict[str, str] = {}  # title, recipients, letterhead, signatures and annexes


class ReturnedBody(Struct, frozen=True, omit_defaults=True):
    """What was read from a Word file that we made and somebody has edited.

    `lost` names the kinds of content in it that a paper cannot hold, such as footnotes.
    """

    blocks: list[Block]
    lost: list[str]
    title: str = ""  # or a letter's "V/v …"; empty if the file has lost our styles
    recipients: tuple[str, ...] = ()  # as printed: see `expand_recipients`
    kind: str = ""  # "BIÊN BẢN"
    below: int = 0  # how many of the last blocks stand below the signatures
    origin: Origin | None = None


class Signer(Struct, frozen=True):
    """Who signs. `field` names their signature field, `person` is their account."""

    field: str
    capacity: str  # may have two lines: "TM. HỘI ĐỒNG NHÂN DÂN\nCHỦ TỊCH"
    name: str
    person: str = ""


class Annex(Struct, frozen=True):
    """An annex, which begins on a page of its own."""

    title: str
    blocks: tuple[Block, ...]


class Official(Struct, frozen=True, kw_only=True):
    """One paper. Number and date stay blank until the seal's signatures fill them in at issue."""

    kind: str  # "BIÊN BẢN"; a letter has none, and its title stands below the number
    title: str
    council: str
    blocks: tuple[Block, ...]
    signers: tuple[Signer, ...] = ()  # from left to right; the seal goes to the last
    recipients: tuple[str, ...] = ()
    annexes: tuple[Annex, ...] = ()
    number: str = ""  # "12/NQ-HĐND"
    symbol: str = ""  # "NQ-HĐND", which follows the blank for a number
    place: str = ""
    day: str = ""  # ISO
    mark: str = ""  # on every page: a demonstration, a draft
    made_at: int = 0
    language: str = "vi"
    numbered: bool = True  # else it is never issued, and has no place for number, date and seal
    origin: str = ""  # names the paper in its DOCX, so that the file is known when it comes back


class BallotSection(Struct, frozen=True):
    """The candidates for one post, or, without a title, all persons on a ballot."""

    title: str
    table: Table


class Ballots(Struct, frozen=True):
    """Copies of one ballot, to be cut apart. It has either `choices` or `sections`."""

    copies: int
    question: str
    choices: tuple[str, ...]
    hint: str
    stamp: str
    sections: tuple[BallotSection, ...] = ()


class Printout(Official, frozen=True, kw_only=True):
    """A paper that is completed and signed by hand. Unlike an `Official`, it is never stored."""

    numbered: bool = False
    key: str = ""  # names it in URLs, file names and the audit log
    reference: str = ""  # printed in place of the number, usually the session's name
    dateline: str = ""
    signing_hint: str = ""  # below each signer's capacity
    footnote: str = ""  # below the signatures
    ballots: Ballots | None = None  # printed in place of letterhead and blocks; not in a DOCX
    closed_business: Literal["none", "omitted", "included"] = "none"


def fact_paragraphs(facts: Iterable[tuple[str, str]]) -> tuple[Paragraph, ...]:
    return tuple(Paragraph(f"- {label}: {value}") for label, value in facts)


def hand_signers(*capacities: str) -> tuple[Signer, ...]:
    return tuple(Signer("", capacity, "") for capacity in capacities)
