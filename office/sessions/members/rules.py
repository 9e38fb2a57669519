"""Who is written to, when they are reminded, and whose address a pasted line holds."""

import re
from collections.abc import Iterable, Sequence
from datetime import date, datetime

from msgspec import Struct

from hub.meeting.people import Role
from hub.meeting.sitting.names import sort_key
from hub.meeting.sitting.namesakes import group_of, told_apart
from hub.meeting.state.meeting import Meeting
from office.council.deadlines.rules import Works, reminder_day
from office.kit.fonts import clean_for_print
from office.kit.notices.rules import DIGEST_HOUR
from office.kit.tabular.names import split_honorific
from office.kit.tabular.words import normalize_text

ADDRESS = re.compile(r"[^\s,;<>@]+@[^\s,;<>]+")
MAIL_COLUMN = re.compile(r"^(dia chi )?(e ?mail|thu dien tu|hop thu)\b")


class Delegate(Struct, frozen=True, kw_only=True):
    """A delegate in office. It is stored with what is sent, since a job cannot read a session."""

    id: str
    name: str
    listed: str  # the name, told apart from a namesake's
    group: str = ""
    leads: bool = False  # sits in the presidium

    @property
    def label(self) -> str:
        """The name with the group, unless the name includes that already."""
        return self.listed if self.group in self.listed else f"{self.listed}, {self.group}"


def roster_of(meeting: Meeting) -> list[Delegate]:
    listed, places = told_apart(meeting), {key: at for at, key in enumerate(meeting.groups)}
    serving = sorted(
        (person for person in meeting.people.values() if person.mandate),
        key=lambda person: (places.get(person.group or "", len(places)), sort_key(person.name)),
    )
    return [
        Delegate(
            id=person.id,
            name=person.name,
            listed=listed[person.id].name,
            group=group_of(meeting, person),
            leads=Role.PRESIDIUM in meeting.roles_of(person.id),
        )
        for person in serving
    ]


def reminder_due(
    deadline: date, days: Iterable[int], last: date, now: datetime, works: Works
) -> bool:
    """Return whether a reminder's day has come since the `last` letter.

    `days` counts back from the deadline. A reminder that was missed is sent late.
    """
    if now.hour < DIGEST_HOUR or now.date() > deadline or not works(now.date()):
        return False
    return any(last < reminder_day(deadline, -before, works) <= now.date() for before in days)


def owner_of(line: str, roster: Sequence[Delegate]) -> Delegate | None:
    """Return the one delegate whose code or whole name is a cell of a pasted line."""
    typed = _cells(line)
    # Both readings count: Ông is also a family name.
    cells = {normalize_text(value) for cell in typed for value in (cell, split_honorific(cell)[1])}
    named = [delegate for delegate in roster if normalize_text(delegate.name) in cells]
    # A row's running number may look like somebody else's code.
    coded = [delegate for delegate in named or roster if normalize_text(delegate.id) in cells]
    has_namesakes = len(named) > 1
    is_code_sure = not named and not any(delegate.id.isdecimal() for delegate in coded)
    # The code decides between namesakes, or if no name matches and the code is not just a number.
    delegates = coded if has_namesakes or is_code_sure else named
    return delegates[0] if len(delegates) == 1 else None


def is_heading(line: str) -> bool:
    return "@" not in line and any(
        MAIL_COLUMN.search(normalize_text(cell)) for cell in _cells(line)
    )


def _cells(line: str) -> list[str]:
    return [
        clean_for_print(value).strip()
        for value in re.split(r"[\t,;:<>]| - ", ADDRESS.sub("\t", line))
    ]
