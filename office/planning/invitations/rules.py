"""The days of a series, an edited agenda, and who or what is booked twice.

`works` says whether a day is a working day.
"""

import re
from calendar import monthrange
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from datetime import date, datetime, timedelta
from difflib import SequenceMatcher, get_close_matches
from enum import StrEnum, auto

from msgspec.structs import replace

from hub.meeting.kinds import Stage
from hub.meeting.people import Role
from hub.meeting.sitting.outline import Outline
from hub.meeting.state.meeting import Item, Sitting
from office.kit.tabular.words import normalize_text

ATTENDING = frozenset({Role.DELEGATE, Role.INVITEE, Role.BEHALF})
OUTSIDE_PREFIX = "KM-"  # of the accounts made for guests whose names were typed
WEEK = timedelta(days=7)
HALF_DAY = timedelta(hours=4)


class Repeat(StrEnum):
    WEEKLY = auto()
    FORTNIGHTLY = auto()
    NTH = auto()  # such as the second Tuesday of each month
    LAST = auto()


class Holidays(StrEnum):
    """What becomes of a repeat that falls on a day off."""

    MOVE = auto()
    SKIP = auto()
    KEEP = auto()


class Reply(StrEnum):
    ACCEPTED = auto()
    DECLINED = auto()
    SUBSTITUTE = auto()


PERIODS = {Repeat.WEEKLY: WEEK, Repeat.FORTNIGHTLY: 2 * WEEK}
MONTH = re.compile(r" tháng \d{1,2}\b(?:(?:/|-| năm )\d{4})?", re.IGNORECASE)


def name_in_series(name: str, repeat: Repeat, day: date) -> str:
    """Return a meeting's name in a series.

    A monthly meeting is named after its month, in place of any month that the name has.
    """
    if repeat in PERIODS:
        return name
    name = re.sub(" h[ằà]ng tháng", "", name)
    month = f" tháng {day.month}/{day.year}"
    return MONTH.sub(month, name, count=1) if MONTH.search(name) else name + month


def occurrence(first: date, repeat: Repeat, steps: int) -> date:
    """Return a series' day so many steps after `first`. A fifth weekday counts as the last."""
    if repeat in PERIODS:
        return first + steps * PERIODS[repeat]
    year, month = divmod(first.year * 12 + first.month - 1 + steps, 12)
    days = (date(year, month + 1, day + 1) for day in range(monthrange(year, month + 1)[1]))
    alike = [day for day in days if day.weekday() == first.weekday()]
    return alike[-1 if repeat is Repeat.LAST or first.day > 28 else (first.day - 1) // 7]


def steps_between(first: date, later: date, repeat: Repeat) -> int:
    """Return how many repeats of a series lie between two of its days."""
    if repeat in PERIODS:
        return (later - first) // PERIODS[repeat]
    return (later.year - first.year) * 12 + later.month - first.month


def actual_day(day: date, holidays: Holidays, works: Callable[[date], bool]) -> date:
    """Return the day on which a repeat is held: the first working day from `day` on.

    It stays if holidays are kept, or on a weekend, where a series was put on purpose.
    """
    if holidays is Holidays.KEEP or day.isoweekday() > 5:
        return day
    while not works(day):
        day += timedelta(days=1)
    return day


def series_days(
    first: date, repeat: Repeat, count: int, holidays: Holidays, works: Callable[[date], bool]
) -> dict[date, date]:
    """Map each meeting's day to its day by the pattern. The first stays as it was typed."""
    days = {first: first}
    for step in range(1, count):
        usual = occurrence(first, repeat, step)
        day = actual_day(usual, holidays, works)
        if day == usual or holidays is Holidays.MOVE:
            days[day] = usual
    return days


def edit_agenda(
    items: Iterable[Item], titles: Sequence[str], linked: Collection[str] = ()
) -> tuple[Item, ...]:
    """Return the items for these titles. A moved or reworded item keeps its id and files.

    `linked` are the ids of items that stand for a matter. Such an item may be reworded more freely
    if it stays in its place, and its id is never given to a new item.
    """
    old = list(items)
    pairs = _pair_titles([item.title for item in old], titles)
    unused = [item for index, item in enumerate(old) if index not in pairs.values()]
    ids = (*linked, *(item.id for item in old))
    last = max((int(id) for id in ids if id.isdecimal()), default=0)
    agenda = []
    for index, title in enumerate(titles):
        free = [item.title for item in unused]
        here = [
            item.title for item in old[index : index + 1] if item in unused and item.id in linked
        ]
        renamed = [former for former in here if _shares_words(former, title)]
        if index in pairs:
            agenda.append(old[pairs[index]])
        elif similar := get_close_matches(title, free, 1, 0.8) or renamed:
            agenda.append(replace(unused.pop(free.index(similar[0])), title=title))
        else:
            last += 1
            agenda.append(Item(id=str(last), title=title))
    return tuple(agenda)


def _shares_words(first: str, second: str) -> bool:
    """Say whether half of the shorter title's words are in the other."""
    shorter, longer = sorted((set(title.casefold().split()) for title in (first, second)), key=len)
    return 2 * len(shorter & longer) >= len(shorter)


def _pair_titles(old: Sequence[str], new: Sequence[str]) -> dict[int, int]:
    """Map the positions in `new` to those of equal titles in `old`.

    The longest runs are paired first, so that equal titles are told apart by their neighbours.
    """
    left: list[object] = list(old)
    right: list[object] = list(new)
    pairs = {}
    while (run := SequenceMatcher(None, left, right, autojunk=False).find_longest_match()).size:
        for step in range(run.size):
            pairs[run.b + step] = run.a + step
            left[run.a + step], right[run.b + step] = object(), object()
    return pairs


def without_titles(titles: Sequence[str], others: Sequence[str]) -> list[str]:
    """Remove one equal title for each of `others`."""
    pairs = _pair_titles(others, titles)
    return [title for index, title in enumerate(titles) if index not in pairs]


def merge_titles(titles: Sequence[str], before: Sequence[str], after: Sequence[str]) -> list[str]:
    """Apply the edit from `before` to `after` to the `titles` of another meeting in the series."""
    removed = set(range(len(before))) - set(_pair_titles(before, after).values())
    shared = _pair_titles(before, titles)
    kept = [title for index, title in enumerate(titles) if shared.get(index) not in removed]
    return kept + without_titles(without_titles(after, before), without_titles(titles, before))


def overlapping(outlines: Mapping[int, Outline], starts: datetime, ends: datetime) -> list[int]:
    """Return the meetings that sit during this time. One may start as another ends."""
    return [
        number
        for number, outline in outlines.items()
        if outline.session.stage is not Stage.CLOSED
        and any(_overlaps(sitting, starts, ends) for sitting in outline.timetable)
    ]


def _overlaps(sitting: Sitting, starts: datetime, ends: datetime) -> bool:
    """Return whether a sitting overlaps this time.

    Without an end it lasts half a day, and without any hour the whole day.
    """
    if not sitting.starts or sitting.stage is Stage.CLOSED:
        return False
    opens = datetime.fromisoformat(sitting.starts)
    length = HALF_DAY if "T" in sitting.starts else timedelta(days=1)
    closes = datetime.fromisoformat(sitting.ends) if "T" in sitting.ends else opens + length
    return opens < ends and starts < closes


def same_room(first: str, second: str) -> bool:
    """Compare typed names, so that `Phòng họp số 01` is `phong hop 1`."""
    return bool(first) and _room_words(first) == _room_words(second)


def _room_words(name: str) -> list[str]:
    """Return a room name's normalised words, without "số" (number) and leading zeros."""
    return [word.lstrip("0") for word in normalize_text(name).split() if word != "so"]
