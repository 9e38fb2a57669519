"""Says which rows of a programme are items, which are headings, and what is part of what."""

import re
from collections.abc import Iterator
from itertools import islice, takewhile

from office.kit.tabular.blocks import Block
from office.kit.tabular.findings import choices
from office.kit.tabular.records import part_of
from office.kit.tabular.review import KEEP, SKIP
from office.kit.tabular.rows import Cell, Row
from office.kit.tabular.times import extract_times, split_hours
from office.kit.tabular.words import COMMON, search_words, split_marker
from office.sessions.session.reading.headings import WORDINGS, guess_item_kind
from office.sessions.session.reading.stray_lines import ask_around, is_wanted, may_be_item

TIMES = ("date", "sitting", "time", "start", "end", "minutes")
DAY_NUMBER = "^ngày (làm việc |họp )?thứ|^ngày(?= \\d$)"
_DEPTHS = (
    r"[A-H]|(?i:phần) \w+",
    r"[IVX]+",
    r"\d+[a-z]?",
    r"\d+[.,]\d+",
    r"[\d.]+",
    "[a-zđ]",
    "[-–*•]",
    r"\+",
)
_ASIDE = re.compile(
    r"(\(|[.…]{3,} ?)(từ |khoảng |dự kiến )?\d{1,3} ?(phút|['’p]|[h:g]\d\d[\d h:g'’–-]*)\)?[.;]?$"
)
MOST_HEADED = 60  # rows below a heading that are searched for the business that it names
NUMBERS = 2  # the depth of `1`, `2`, `3`


def read_outline(blocks: list[Block]) -> None:
    firsts = {block.sheet.id: block for block in reversed(blocks)}
    for block in blocks:
        ask_around(block, is_first=firsts[block.sheet.id] is block)
        block.rows = [part for row in block.rows for part in _split(row)]
        for row in _candidates(block):
            _unpack(row)
    for at, block in enumerate(blocks, 1):
        # The heading of a table is among the last rows of the table above it.
        later = (other for other in blocks[at:] if other.sheet.id == block.sheet.id)
        _read_block(block, [row for other in islice(later, 1) for row in _candidates(other)])


def _candidates(block: Block) -> list[Row]:
    return [row for row in block.rows if not row.why]


def _read_block(block: Block, following: list[Row]) -> None:
    """Leave out a table's rows that are no items. `following` are the next table's rows."""
    rows, above = _candidates(block), None
    ahead = [*rows, *following]
    for at, row in enumerate(rows, 1):
        below = ahead[at] if at < len(ahead) else None
        reason = _why_not_an_item(row, above, below, prose=block.sheet.rows[row.number].prose)
        if reason == "heading" and row is not rows[0] and _heads_nothing(row, below):
            row.doubt("heading", KEEP, SKIP)
            _take_title(row)
        elif reason and may_be_item(row, reason, _headed(ahead, at)) and is_wanted(row):
            if not _split_half_day(row):
                _take_title(row)
        elif reason:
            row.leave_out(reason)
        if row.why == "continued" and above:
            _append(row, above)
        else:
            above = None if row.why else row
        if not row.why and (row.across or row.wanted) and not row.key:
            _take_title(row)
        if not row.why and any(search_words(WORDINGS.withdrawn, text) for text in row.texts):
            row.doubt("withdrawn", SKIP, KEEP)


def _headed(rows: list[Row], start: int) -> Iterator[Row]:
    below = (rows[at] for at in range(start, min(len(rows), start + MOST_HEADED)))
    return takewhile(lambda row: not _announces(row, row.key or " ".join(row.texts)), below)


def depth(row: Row) -> int | None:
    """Return the nesting level that the style of a row's number implies. None without a number."""
    label = row.written("order").rstrip(".)/ ")
    return next((at for at, form in enumerate(_DEPTHS) if re.fullmatch(form, label)), None)


def tells_time(text: str) -> bool:
    """Return whether a line announces a day or a half-day, and doesn't merely mention one."""
    text = split_marker(text)[1]
    when = extract_times(text)
    return bool(
        search_words(COMMON.when, text)
        and (when.day or when.part or search_words(DAY_NUMBER, text))
    )


def _split(row: Row) -> list[Row]:
    """Return a row for each item where one cell lists several, as programmes in Word do."""
    lines = row.lines("title")
    if row.why or len(lines) < 2:
        return [row]
    timed = any(len(_hour_lines(row, value)) == len(lines) for value in ("time", "start"))
    items: list[str] = []
    for line in lines:
        begins = timed or split_marker(line)[0] or split_hours(line)[0] or tells_time(line)
        if not items or (begins and not line.startswith("ngày")) or tells_time(items[-1]):
            items.append(line)
        else:
            items[-1] += f" {line}"
    if len(items) < 2:
        return [row]
    sure = timed or split_marker(items[0])[0] or split_hours(items[0])[0] or tells_time(items[0])
    offered = choices("split", "one")
    if row.wanted or not (
        sure or row.put_question("several", "title", offered, count=len(items)) == "split"
    ):
        return [row]
    row.leave_out("split")
    return [row, *(_part(row, items, at) for at in range(len(items)))]


def _hour_lines(row: Row, field: str) -> list[str]:
    lines = row.lines(field)
    return lines if all(split_hours(line)[0] and line[-1] not in "-–" for line in lines) else []


def _part(row: Row, items: list[str], at: int) -> Row:
    cells = dict(row.fields)
    for field, cell in row.fields.items():
        hours = field in ("time", "start", "end")
        lines = (
            items if field == "title" else _hour_lines(row, field) if hours else row.lines(field)
        )
        if len(lines) == len(items) and field not in ("date", "sitting"):
            value = lines[at] if field == "title" else lines[at].lstrip("-–+• ")
            cells[field] = Cell(value, cell.address, cell.heading)
        elif field not in row.rules.shared and (
            at or (field == "order" and items[0][0] in "-–+•1")
        ):
            cells[field] = Cell(None, cell.address, cell.heading, merged=True)
    return part_of(row, at + 1, cells)


def _unpack(row: Row) -> None:
    marker, title = split_marker(row.key)
    hours, title = split_hours(title)
    if (aside := _ASIDE.search(title)) and not row.has("minutes") and not tells_time(title):
        title, hours = title[: aside.start()].rstrip(), f"{hours} {aside[0]}"
    if title and title != row.key and "title" not in row.corrected:
        row.fill("order", marker)
        row.put("time", f"{row.written('time')} {hours}".strip())
        row.put("title", title)
    row.fill("presenter", row.value("chairing"))


def _take_title(row: Row) -> None:
    title = max(row.texts, key=len, default="")
    for field in [value for value in row.fields if row.written(value) == title]:
        row.put(field, None)
    row.put("title", title)
    _unpack(row)


def _why_not_an_item(row: Row, above: Row | None, below: Row | None, *, prose: bool) -> str:
    """Return why a row is not an item: "day", "continued", "pause" or "heading". Else empty."""
    text, lone = row.key or " ".join(row.texts), len(row.texts) == 1
    if row.key and row.has("kind"):
        return ""
    if _announces(row, text):
        return "" if _fills_half_day(row, below) else "day"
    if above and lone and (by := re.match(r"(?i)\W*(?:người |cơ quan )?trình bày: ?(.+)", text)):
        row.put("title", None)
        row.put("presenter", by[1])
        return "continued"
    if search_words(WORDINGS.pause, split_hours(text)[1]) and not row.numbered:
        return "pause"
    if above and not row.has("order") and not prose and _runs_over(row):
        return "continued"
    if lone and search_words(WORDINGS.aside, text):
        return "heading"
    if prose or (not row.key and not row.numbered and (lone or row.across)):
        return "heading"
    if row.key and _heads(row, below):
        return "heading"
    return ""


def _heads_nothing(row: Row, below: Row | None) -> bool:
    """Return whether a heading names business and ends its half-day, and so may be an item."""
    text = " ".join(row.texts)
    named = (row.across or text.isupper()) and guess_item_kind(text) and not text.startswith("(")
    ends = below is None or _announces(below, below.key or " ".join(below.texts))
    return bool(
        named
        and ends
        and not search_words(f"^(phần|phiên)|{WORDINGS.aside}", split_marker(text)[1])
    )


def _announces(row: Row, text: str) -> bool:
    if not row.key:
        return not (row.numbered and len(row.texts) > 1) and any(map(tells_time, row.texts))
    business = ":" in text and search_words(
        "báo cáo|thảo luận|chất vấn|thông qua", text.partition(":")[2]
    )
    staffed = len(row.texts) > 1 and (
        row.has("presenter") or (row.numbered and search_words("^phiên", text))
    )
    return tells_time(text) and not staffed and not (business and row.numbered)


def _fills_half_day(row: Row, below: Row | None) -> bool:
    """Turn `Buổi chiều: Thảo luận tổ` into an item if none follows. Return whether it did."""
    when, _, title = (row.key or " ".join(row.texts)).partition(": ")
    ends = below is None or (
        tells_time(below.key or " ".join(below.texts)) and extract_times(when).part
    )
    if not (ends and guess_item_kind(title) and tells_time(when)):
        return False
    is_item = row.wanted or row.put_question("heading", "title", choices(KEEP, SKIP)) == KEEP
    return is_item and _split_half_day(row)


def _split_half_day(row: Row) -> bool:
    """Make what follows `Buổi chiều:` a row's title. Return whether the row has that form."""
    when, _, title = (row.key or " ".join(row.texts)).partition(": ")
    if not (title and tells_time(when)):
        return False
    for field in (*TIMES, "order"):
        row.put(field, when if field == "time" else None)
    row.put("title", title)
    return True


def _runs_over(row: Row) -> bool:
    if any(row.has(time) and not row.fields[time].merged for time in TIMES) or row.across:
        return False
    return row.key[0].islower() or row.key[0] == "(" if row.key else row.has("presenter")


def _append(row: Row, above: Row) -> None:
    for field, between in (("title", " "), ("presenter", "; ")):
        parts = dict.fromkeys(filter(None, (above.written(field), row.written(field))))
        if field not in above.corrected:
            above.put(field, between.join(parts))


def _heads(row: Row, below: Row | None) -> bool:
    """Return whether a row only names the section below it: `II. THẢO LUẬN`."""
    level, deeper = depth(row), depth(below) if below else 0
    if level is not None:
        return level < NUMBERS and (deeper is None or deeper > level)
    titled = row.key.isupper() or bool(search_words("^phần (thứ|[ivx\\d]+)", row.key))
    return len(row.texts) == 1 and titled


def parents(rows: list[Row]) -> dict[Row, Row]:
    """Map each sub-item's row to that of its parent item. A row without a number has no parent."""
    result: dict[Row, Row] = {}
    open_items: list[tuple[int, Row]] = []
    for row in rows:
        level = depth(row)
        if level is None:
            open_items = [(0, row)] if row.key.endswith(":") else []
            continue
        open_items = [
            (at, entry) for at, entry in open_items if at < level and _is_parent_of(entry, row)
        ]
        if open_items:
            result[row] = open_items[-1][1]
        open_items += [(level, row)] * (level >= NUMBERS)
    return result


def _is_parent_of(parent: Row, row: Row) -> bool:
    label, above = (
        entry.written("order").replace(",", ".").rstrip(".)") for entry in (row, parent)
    )
    if "." in label:
        return label.startswith(f"{above}.")
    same = row.written("sitting") == parent.written("sitting")
    # A parent never comes up by itself, so what somebody presents stays an item of its own.
    return same and (parent.key.endswith(":") or label.isalpha() or not parent.has("presenter"))
