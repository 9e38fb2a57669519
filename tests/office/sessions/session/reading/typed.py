"""Sheets typed as text: `|` parts cells, `<` and `^` merge left and up, `⏎` breaks a line.

A row that begins with `¶` is a paragraph, with `?` hidden, with `~` struck out.
"""

from itertools import takewhile

from hub.catalogue import LANGUAGES, text
from office.kit.tabular.cells import format_value
from office.kit.tabular.grid import Area, Grid, GridRow
from office.kit.tabular.messages import format_problem
from office.kit.tabular.review import Decisions
from office.sessions.session.reading import Reading, Source, read_sources

TITLE = "KỲ HỌP THỨ 3 HĐND TỈNH HƯƠNG GIANG KHÓA XIX\n(Ngày 08 và 09 tháng 12 năm 2026)\n"
HEAD = "STT|Họ và tên|Chức vụ\n"
TWO = "1|Lê Thị Diệu|Chủ tịch HĐND tỉnh\n2|Ngô Bá Thiện|Giám đốc Sở Y tế\n"
BOTH = ["Lê Thị Diệu", "Ngô Bá Thiện"]


def grid(name: str, typed: str, *, hidden: bool = False) -> Grid:
    lines = typed.strip("\n").split("\n")
    cells = [line.lstrip("¶?~").replace("⏎", "\n").split("|") for line in lines]
    rows = (_row(at + 1, line, cells[at]) for at, line in enumerate(lines) if line)
    areas = (_area(cells, y, x) for y, row in enumerate(cells) for x in range(len(row)))
    return Grid(name=name, rows=tuple(rows), merged=tuple(filter(None, areas)), hidden=hidden)


def _row(number: int, line: str, cells: list[str]) -> GridRow:
    return GridRow(
        number=number,
        values=tuple(None if it in "<^" else int(it) if it.isdecimal() else it for it in cells),
        prose=line[0] == "¶",
        hidden=line[0] == "?",
        struck=tuple(range(len(cells))) if line[0] == "~" else (),
    )


def _area(cells: list[list[str]], y: int, x: int) -> Area | None:
    right = len(list(takewhile(lambda it: it == "<", cells[y][x + 1 :])))
    down = len(list(takewhile(lambda row: row[x : x + 1] == ["^"], cells[y + 1 :])))
    merged = (right or down) and cells[y][x] not in ("<", "^")
    return Area(y + 1, x, y + 1 + down, x + right) if merged else None


PROGRAMME = grid("Chương trình", f"{TITLE}STT|Ngày|Giờ|Nội dung\n1|08/12/2026|8h00|Khai mạc")
LIST = grid("Đại biểu", HEAD + TWO)


def read(*grids: Grid, decisions: Decisions | None = None) -> Reading:
    """Read sheets, and see that everything about them can be said in both languages."""
    reading = read_sources((Source("tệp", grids),), decisions or Decisions())
    review = reading.review
    words = [(it.key, it.values) for it in review.questions]
    words += [(it.key, it.values) for one in review.questions for it in one.choices]
    words += [
        (why, {})
        for why in {it.why for it in review.rows} | {it.why for it in review.tables}
        if why
    ]
    for language in LANGUAGES:
        assert all(text(language, key, **values) for key, values in words)
        assert all(format_problem(problem, language) for problem in reading.problems)
    return reading


def people(typed: str, decisions: Decisions | None = None) -> Reading:
    return read(PROGRAMME, grid("Đại biểu", typed), decisions=decisions)


def programme(typed: str, decisions: Decisions | None = None) -> Reading:
    return read(grid("Chương trình", TITLE + typed), LIST, decisions=decisions)


def voters(reading: Reading) -> list[str]:
    return [it.name for it in reading.plan.delegates]


def guests(reading: Reading) -> list[str]:
    return [it.name for it in reading.plan.people]


def schedule(reading: Reading) -> list[str]:
    """Return each item as `B1 08/12 07:30 Khai mạc`."""
    days = {it.id: format_value(it.date)[:5] for it in reading.plan.sittings}
    items = reading.plan.agenda
    return [
        f"{it.sitting} {days.get(it.sitting)} {format_value(it.start)} {it.title}" for it in items
    ]


def answering(reading: Reading, value: str) -> Decisions:
    (question,) = reading.review.questions
    return Decisions(answers={question.id: value})
