"""Read the list of a province's communes, from a file or from typed lines."""

import re
from collections.abc import Sequence

from msgspec import Struct

from office.administration.profile.rules import is_abolished, parse_name
from office.council.places.register import COMMUNES
from office.kit.council.profile import CouncilLevel
from office.kit.tabular.findings import Findings
from office.kit.tabular.formats import open_file
from office.kit.tabular.grid import Grid
from office.kit.tabular.problems import Unreadable
from office.kit.tabular.reader import read_tables
from office.kit.tabular.review import Decisions
from office.kit.tabular.rows import Row
from office.kit.tabular.schema import Schema, Table
from office.papers.exchange.edxml.messages import ORGAN_ID

MAX_COMMUNES = 500
LONGEST_PLACE = 80
LEVELS = (CouncilLevel.COMMUNE, CouncilLevel.WARD, CouncilLevel.ZONE)
TABLE = Table(
    names=("Xã, phường", "Communes"),
    columns={
        "order": ("STT", "TT"),
        "name": ("Tên", "Name", "Tên xã, phường", "Đơn vị", *COMMUNES.headings["name"]),
        "kind": ("Loại", "Kind", *COMMUNES.headings["kind"]),
        "organ_id": ("Mã định danh", "Mã định danh điện tử", "Identifier"),
        "last_day": ("Đến ngày", *COMMUNES.headings["last_day"]),
    },
    needed=("name",),
    unnamed=True,
    most=MAX_COMMUNES,
)
_NUMBERING = re.compile(r"^\s*(\d+\s*[.)\t]|[-+•*])\s*")


class Entry(Struct, frozen=True):
    """One line of the list. `problem` is the key of the reason why it makes no council."""

    text: str
    level: CouncilLevel = CouncilLevel.COMMUNE
    place: str = ""
    organ_id: str = ""
    problem: str = ""


def read_lines(text: str) -> list[Entry]:
    """Read a name from each line. An identifier may follow after a semicolon or a tab."""
    entries = []
    for line in filter(str.strip, text.splitlines()):
        name, _, organ_id = _NUMBERING.sub("", line).strip().replace("\t", ";").partition(";")
        entries.append(parse_entry(name, organ_id=organ_id.strip("; ")))
    return entries


def read_file(content: bytes, name: str) -> list[Entry]:
    """Raise Unreadable if it holds no list. A server calls this with `read_in_child`."""
    grids = open_file(content, name)
    entries = _read_bare_column(grids)
    if not entries:
        blocks = read_tables(grids, Findings(Schema({"communes": TABLE}), Decisions()))
        entries = [_parse_row(row) for block in blocks for row in block.rows if not row.why]
    if not entries:
        raise Unreadable("province.list_empty")
    TABLE.check_length(len(entries))
    return entries


def _read_bare_column(grids: Sequence[Grid]) -> list[Entry]:
    """Read a file that has one name in each row, under a heading or none."""
    rows = [row.values for grid in grids if not grid.hidden for row in grid.rows]
    cells = [[str(value) for value in row if value not in (None, "")] for row in rows]
    if any(len(row) > 1 for row in cells):
        return []
    entries = read_lines("\n".join(row[0] for row in cells if row and not TABLE.exact(row[0])))
    return entries if any(not entry.problem for entry in entries) else []


def _parse_row(row: Row) -> Entry:
    if row.text("last_day"):
        return Entry(row.text("name"), problem="province.entry_former")
    return parse_entry(row.text("name"), row.text("kind"), row.text("organ_id"))


def parse_entry(name: str, kind: str = "", organ_id: str = "") -> Entry:
    level, place = parse_name(name)
    if level is None and kind:
        level, place = parse_name(f"{kind} {name}")
    organ_id = organ_id.strip().upper()
    if level is None and is_abolished(place):
        return Entry(name, problem="province.entry_former")
    if level not in LEVELS or not any(map(str.isalnum, place)) or len(place) > LONGEST_PLACE:
        return Entry(name, problem="province.entry_level")
    if organ_id and not ORGAN_ID.match(organ_id):
        return Entry(name, problem="province.entry_organ_id")
    return Entry(name, level, place, organ_id)
