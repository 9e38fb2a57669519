"""The styles of our Word files. Programs change a style's id when they save, but not its name."""

from typing import NamedTuple

from office.text.official.document import Style


class WordStyle(NamedTuple):
    """A paragraph style in Word. Sizes and spaces are in points."""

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
    Style.BODY: WordStyle("Body Text", align="both", before=6),
    Style.PART: WordStyle("heading 1", bold=True, align="both", before=6, keep=True, level=0),
    Style.HEADING: WordStyle("heading 2", bold=True, align="both", before=6, keep=True, level=1),
    Style.BASIS: WordStyle("Can cu", italic=True, align="both", before=6),
    Style.CENTRED: WordStyle("Giua dong", bold=True, before=6, keep=True),
}
KIND = WordStyle("Title", bold=True, before=18, keep=True)
TITLE = WordStyle("Subtitle", bold=True, keep=True)
RULE = WordStyle("Duong ke", size=2, keep=True)
STATE = WordStyle("Quoc hieu", size=12, bold=True)
STRONG = WordStyle("The thuc", size=13, bold=True)
SUPERIOR = WordStyle("Co quan chu quan", size=12)
ISSUER = WordStyle("Co quan ban hanh", size=12, bold=True)
SUBJECT = WordStyle("Trich yeu cong van", size=12, before=6)
SALUTATION = WordStyle("Kinh gui", before=12, keep=True)
ADDRESSEE = WordStyle("Noi gui", align="left")
NUMBER = WordStyle("So ky hieu", size=13, before=6)
DATELINE = WordStyle("Dia danh", size=13, italic=True, before=6)
CAPACITY = WordStyle("Chuc vu", size=13, bold=True, before=12)
NAME = WordStyle("Nguoi ky", bold=True, before=90)
SENT_TO = WordStyle("Noi nhan", size=12, bold=True, italic=True, align="left", before=12)
RECIPIENT = WordStyle("Ten noi nhan", size=11, align="left")
ANNEX = WordStyle("Phu luc kem theo", bold=True, keep=True, level=0)
ANNEX_TO = WordStyle("Kem theo van ban", size=13, italic=True, keep=True)
CELL = WordStyle("O bang", size=12, align="left", before=1)
HEAD = WordStyle("Dau bang", size=12, bold=True, before=1, keep=True)
PICTURE = WordStyle("Hinh", before=6)
MARK = WordStyle("Dau hieu", size=10, bold=True)
NOTE = WordStyle("Ghi chu", size=11, italic=True)
ALL = (
    *LOOKS.values(),
    *(KIND, TITLE, RULE, STATE, STRONG, NUMBER, DATELINE, CAPACITY, NAME, SENT_TO, RECIPIENT),
    *(SUPERIOR, ISSUER, SUBJECT, SALUTATION, ADDRESSEE),
    *(ANNEX, ANNEX_TO, CELL, HEAD, PICTURE, MARK, NOTE),
)
