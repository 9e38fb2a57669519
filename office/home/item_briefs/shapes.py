"""The types of a brief, as readers get it. `hub/client/documents/brief.ts` matches them."""

from enum import StrEnum, auto

from msgspec import Struct

# A stretch of a text, and its mark: "", "strong", "removed" or "added".
Fragment = tuple[str, str]


class PartName(StrEnum):
    """The parts of a brief, in their order on the page."""

    DECISIONS = auto()
    WARNINGS = auto()
    CHANGES = auto()
    APPRAISAL = auto()
    SHORTCOMINGS = auto()
    PROMISES = auto()
    PETITIONS = auto()


class Entry(Struct, frozen=True, kw_only=True):
    """A quotation or a record. Labels are translated; `lead` and a quotation are the source's."""

    key: str
    pieces: list[Fragment]
    quoted: bool = True
    label: str = ""  # "Điều 3"
    lead: list[str] = []  # the headings and lead-ins above it that the entry before does not share
    where: str = ""  # "trang 2" or "KN-0009"
    scanned: bool = False  # the words come from OCR
    version: int = 0  # the document's version that it opens, at `page` and `y`
    page: int = 0
    y: int = 0
    path: str = ""  # else the page of My work that it opens, if there is one
    aside_label: str = ""  # "Cơ quan soạn thảo"
    aside: str = ""  # the drafter's answer, or the state of a promise or petition
    is_point: bool = False  # the committee asks something of the drafter
    unanswered: bool = False
    hidden: bool = False  # only a clerk's preview has such entries


class Part(Struct, frozen=True, kw_only=True):
    """One part of a brief. Its first `shown` entries stand unfolded."""

    name: PartName
    title: str
    notes: list[str] = []
    lines: list[Entry]
    shown: int
    total: int = 0  # the clauses, passages or changes that the entries were chosen from
    version: int = 0  # of the document that it rests on
    source: str = ""  # that document's name: "Dự thảo lần 2"


class Brief(Struct, frozen=True, kw_only=True):
    item: str
    parts: list[Part]
    preparing: bool = False  # the worker has not read all documents yet, so ask again
