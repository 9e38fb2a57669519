"""The styles of our Word files. Programs change a style's id when they save, but not its name."""

from __future__ import annotations

from typing import NamedTuple

from office.official.document import Style


class Look(NamedTuple):
    """Sizes and spaces are in points."""

    name: str
    size: int = 14
    bold: bool = False
    italic: bool = False
    align: str = "center"
    before: int = 0
    keep: bool = False
    level: int | None = None  # in the outline

    @property
    def id(self) -> str:
        return self.name.title().replace(" ", "")


LOOKS = {
    Style.BODY: Look("Body Text", align="both", before=6),
    Style.PART: Look("heading 1", bold=True, align="both", before=6, keep=True, level=0),
    Style.HEADING: Look("heading 2", bold=True, align="both", before=6, keep=True, level=1),
    Style.BASIS: Look("Can cu", italic=True, align="both", before=6),
    Style.CENTRED: Look("Giua dong", bold=True, before=6, keep=True),
}
KIND = Look("Title", bold=True, before=18, keep=True)
TITLE = Look("Subtitle", bold=True, keep=True)
RULE = Look("Duong ke", size=2, keep=True)
STATE = Look("Quoc hieu", size=12, bold=True)
STRONG = Look("The thuc", size=13, bold=True)
SUPERIOR = Look("Co quan chu quan", size=12)
ISSUER = Look("Co quan ban hanh", size=12, bold=True)
SUBJECT = Look("Trich yeu cong van", size=12, before=6)
SALUTATION = Look("Kinh gui", before=12, keep=True)
ADDRESSEE = Look("Noi gui", align="left")
NUMBER = Look("So ky hieu", size=13, before=6)
DATELINE = Look("Dia danh", size=13, italic=True, before=6)
CAPACITY = Look("Chuc vu", size=13, bold=True, before=12)
NAME = Look("Nguoi ky", bold=True, before=90)
SENT_TO = Look("Noi nhan", size=12, bold=True, italic=True, align="left", before=12)
RECIPIENT = Look("Ten noi nhan", size=11, align="left")
ANNEX = Look("Phu luc kem theo", bold=True, keep=True, level=0)
ANNEX_TO = Look("Kem theo van ban", size=13, italic=True, keep=True)
CELL = Look("O bang", size=12, align="left", before=1)
HEAD = Look("Dau bang", size=12, bold=True, before=1, keep=True)
PICTURE = Look("Hinh", before=6)
MARK = Look("Dau hieu", size=10, bold=True)
NOTE = Look("Ghi chu", size=11, italic=True)
ALL = (
    *LOOKS.values(),
    *(KIND, TITLE, RULE, STATE, STRONG, NUMBER, DATELINE, CAPACITY, NAME, SENT_TO, RECIPIENT),
    *(SUPERIOR, ISSUER, SUBJECT, SALUTATION, ADDRESSEE),
    *(ANNEX, ANNEX_TO, CELL, HEAD, PICTURE, MARK, NOTE),
)
