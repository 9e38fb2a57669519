"""From the rows of a file to the sittings, the agenda and the resolutions to be decided on."""

import re
from datetime import date, datetime, time, timedelta
from typing import TYPE_CHECKING

from msgspec.structs import replace

from hub.meeting.kinds import ItemKind
from office.kit.tabular.cells import abbreviate_value
from office.kit.tabular.rows import Row
from office.kit.tabular.words import normalize_text, search_words
from office.kit.text import capfirst
from office.sessions.session.reading.headings import choose, guess_item_kind
from office.sessions.session.reading.plan import PlannedItem, PlannedResolution, PlannedSitting

if TYPE_CHECKING:
    from office.sessions.session.reading.draft import Entries, Tables

# "B1 - sáng 09/07": the sitting's own id, then what it is called.
_MARKED = re.compile(r"([A-Za-z]{0,3}\d{1,2})(?:\s*[-–—:.]\s*(\D.*))?", re.ASCII)
_PARTS = {"sang": "sáng", "chieu": "chiều", "toi": "tối"}


class Places:
    def __init__(self) -> None:
        self.by_name: dict[str, str] = {}
        self.dates: dict[str, date | None] = {}
        self.of_row: dict[Row, str] = {}


def sittings_of(tables: Tables) -> tuple[Entries[PlannedSitting], Places]:
    places = Places()
    if not tables.of("sittings"):
        return _implied_sittings(tables, places), places
    entries = [(row, _sitting(row)) for row in tables.of("sittings")]
    entries = [(row, sitting) for row, sitting in entries if sitting.id]
    for _, sitting in entries:
        places.dates.setdefault(sitting.id, sitting.date)
        for name in (sitting.title, sitting.id):
            places.by_name[normalize_text(name)] = sitting.id
    for row in tables.of("agenda"):
        places.of_row[row] = _place(row, places)
    return entries, places


def _sitting(row: Row) -> PlannedSitting:
    key, day = row.needed("id"), row.date("date")
    if day is None and not row.has("date"):
        row.report("office.import.missing", "date")
    start, end = row.clock("start"), row.clock("end")
    return PlannedSitting(
        id=key,
        date=day,
        part=row.text("part") or _part("", start),
        start=start,
        end=end,
        title=row.text("title"),
    )


def _part(name: str, start: time | None) -> str:
    for word in normalize_text(name).split():
        if word in _PARTS:
            return _PARTS[word]
    if start is None:
        return ""
    return "sáng" if start.hour < 12 else "chiều" if start.hour < 18 else "tối"


def _place(row: Row, places: Places) -> str:
    """Return the id of the listed sitting that a row names.

    Report an unknown one or a wrong day.
    """
    name = row.text("sitting")
    marked = _MARKED.fullmatch(name)
    known = places.by_name.get(normalize_text(name))
    if not known and marked:
        known = places.by_name.get(normalize_text(marked[1]))
    if name and not known:
        row.report("office.import.unknown_sitting", "sitting", value=name)
    day = row.date("date")
    expected = places.dates.get(known or "")
    if day and expected and day != expected:
        row.report(
            "office.import.date_differs", "date", value=_format_day(day), date=_format_day(expected)
        )
    return known or ""


def _format_day(day: date) -> str:
    return day.strftime("%d/%m/%Y")


def _implied_sittings(tables: Tables, places: Places) -> Entries[PlannedSitting]:
    result: dict[str, tuple[Row, PlannedSitting]] = {}
    for row in tables.of("agenda"):
        name, day, start = row.text("sitting"), row.date("date"), row.clock("start")
        key = _key(name, day, start)
        if not key:
            continue
        if key not in result:
            result[key] = row, _named_sitting(name, day, start, len(result) + 1)
        first, sitting = result[key]
        if day and sitting.date and day != sitting.date:
            row.report(
                "office.import.sitting_two_dates",
                "date",
                sitting=name,
                value=_format_day(day),
                date=_format_day(sitting.date),
            )
        result[key] = first, _stretched(sitting, row, start)
        places.of_row[row] = sitting.id
    return list(result.values())


def _key(name: str, day: date | None, start: time | None) -> str:
    """Return the key by which rows of the same sitting are grouped.

    It is empty if none is named.
    """
    if any(character.isdigit() for character in name):
        return normalize_text(name)
    if not day:
        return normalize_text(name)
    return f"{day} {normalize_text(name) or normalize_text(_part('', start))}"


def _named_sitting(name: str, day: date | None, start: time | None, number: int) -> PlannedSitting:
    """Return a sitting made from a name in the agenda. Without an id there, it gets `number`."""
    marked = _MARKED.fullmatch(name)
    title = (marked[2] or "") if marked else name
    if not title and day:
        title = f"{_part('', start)} {day.strftime('%d/%m')}".strip()
    return PlannedSitting(
        id=marked[1].upper() if marked else f"B{number}",
        date=day,
        part=_part(name, start),
        title=capfirst(title),
    )


def _stretched(sitting: PlannedSitting, row: Row, start: time | None) -> PlannedSitting:
    """Return the sitting lasting from its first item to the end of its last, if that is known."""
    if (closes := row.clock("closes")) and closes > (sitting.start or start or closes):
        sitting = replace(sitting, end=max(sitting.end or closes, closes))
    if start is None:
        return sitting
    begin = datetime(2000, 1, 1, start.hour, start.minute)
    length = timedelta(minutes=row.minutes("minutes") or 0)
    until = min(begin + length, datetime(2000, 1, 1, 23, 59)).time()
    end = max(sitting.end or until, until)
    return replace(
        sitting, start=min(sitting.start or start, start), end=end if end > start else None
    )


def agenda_of(tables: Tables, places: Places) -> Entries[PlannedItem]:
    """Return the agenda's items in order, each with its sitting and parent.

    Group discussions that begin at the same hour are marked as parallel.
    """
    entries: Entries[PlannedItem] = []
    for row in tables.of("agenda"):
        item = _item(row, len(entries) + 1, places.of_row.get(row, ""))
        if item:
            entries.append((row, item))
    entries = _side_by_side(_numbered(entries))
    # Only a JSON file comes without parents; they are then found from its numbers.
    if tables.parents is None:
        return _related(sorted(entries, key=lambda entry: entry[1].order))
    orders = {row: item.order for row, item in entries}
    above = {row: orders.get(parent) for row, parent in tables.parents.items()}
    return [(row, replace(item, parent=above.get(row))) for row, item in entries]


def _item(row: Row, position: int, sitting: str) -> PlannedItem | None:
    title = row.needed("title")
    start = row.clock("start")
    minutes = row.minutes("minutes")
    if minutes is None and start is not None and not row.has("minutes"):
        row.report("office.import.minutes_missing", "minutes")
    if not title:
        return None
    return PlannedItem(
        order=position,
        label=row.text("order"),
        title=title,
        sitting=sitting,
        kind=_kind(row, title),
        presenter=row.text("presenter"),
        appraiser=row.text("appraiser"),
        start=start,
        minutes=minutes or 0,
        resolution_no=row.ordinal("resolution_no"),
        parallel=row.flag("parallel"),
        note=row.text("note"),
    )


def _kind(row: Row, title: str) -> ItemKind:
    written = row.text("kind")
    if known := choose("kinds", written):
        return ItemKind(known)
    guess = guess_item_kind(written) or (None if written else guess_item_kind(title))
    if not written and search_words("^(dự thảo )?nghị quyết", title):
        guess = "vote" if guess_item_kind(row.written("under")) == "vote" else "draft_resolution"
    key = "office.import.kind_guessed" if guess else "office.import.kind_unknown"
    if "kind" not in row.fields and row.texts:  # a sheet without such a column is no fault
        key = "office.import.kind_from_title"
    row.report(key, "kind", value=written or abbreviate_value(title), kind=guess or "other")
    return ItemKind(guess or "other")


def _numbered(entries: Entries[PlannedItem]) -> Entries[PlannedItem]:
    """Return the items with their written numbers as `order`, if all are distinct integers.

    Otherwise return them unchanged.
    """
    labels = [item.label for _, item in entries]
    if not all(label.isascii() and label.isdigit() for label in labels):
        return entries
    if len(set(map(int, labels))) < len(labels):
        return entries
    return [(row, replace(item, order=int(item.label))) for row, item in entries]


def _side_by_side(entries: Entries[PlannedItem]) -> Entries[PlannedItem]:
    hours = [
        (item.sitting, item.start) if item.kind is ItemKind.GROUP_DISCUSSION else None
        for _, item in entries
    ]
    return [
        (row, replace(item, parallel=item.parallel or _shared(hour, hours)))
        for (row, item), hour in zip(entries, hours, strict=True)
    ]


def _shared(
    hour: tuple[str, time | None] | None, hours: list[tuple[str, time | None] | None]
) -> bool:
    return hour is not None and hour[1] is not None and hours.count(hour) > 1


def _related(entries: Entries[PlannedItem]) -> Entries[PlannedItem]:
    by_label = {item.label: item.order for _, item in reversed(entries) if item.label}
    return [(row, replace(item, parent=_parent(row, item, by_label))) for row, item in entries]


def _parent(row: Row, item: PlannedItem, by_label: dict[str, int]) -> int | None:
    above = row.text("parent")
    if above and (above not in by_label or above == item.label):
        row.report("office.import.unknown_item", "parent", value=above)
    result = by_label.get(above or item.label.rpartition(".")[0])
    return None if result == item.order else result


def resolutions_of(tables: Tables, agenda: Entries[PlannedItem]) -> Entries[PlannedResolution]:
    if listed := tables.of("resolutions"):
        created = [(row, _resolution(row)) for row in listed]
        return [(row, resolution) for row, resolution in created if resolution]
    result: dict[int, tuple[Row, PlannedResolution]] = {}
    for row, item in agenda:
        if item.kind is ItemKind.VOTE and item.resolution_no is not None:
            text = PlannedResolution(
                no=item.resolution_no, title=_resolution_title(item), appraiser=item.appraiser
            )
            result.setdefault(item.resolution_no, (row, text))
    return [result[no] for no in sorted(result)]


def _resolution_title(item: PlannedItem) -> str:
    """Return the resolution's own title: what follows `Thông qua dự thảo`."""
    _, named, rest = item.title.partition("Nghị quyết")
    return f"{named}{rest}" if named else item.title


def _resolution(row: Row) -> PlannedResolution | None:
    no, title = row.ordinal("no"), row.needed("title")
    if no is None:
        row.report("office.import.missing", "no")
        return None
    names = ("number", "type", "field", "submitter", "appraiser")
    texts = {name: row.text(name) for name in names}
    return PlannedResolution(no=no, title=title, **texts) if title else None
