"""Finds people by what staff have before their eyes: a seat's label, a number, a name."""

import re

from hub.meeting import names
from hub.meeting.state import Meeting


def seated_at(meeting: Meeting, typed: str) -> list[str]:
    """Return who sits on a seat, however it is written: `A02`, `a2`, `A-02`, `ghế A 2`."""
    wanted = _seat(typed)
    labels = {seat.id: seat.label for seat in meeting.plan.seats}
    return [
        one.id
        for one in meeting.people.values()
        if one.seat and wanted in (_seat(one.seat), _seat(labels.get(one.seat) or one.seat))
    ]


def called(meeting: Meeting, typed: str) -> list[str]:
    """Return everybody of just this name, marks aside."""
    wanted = names.fold(typed).split()
    return [one.id for one in meeting.people.values() if names.fold(one.name).split() == wanted]


def _seat(text: str) -> list[str]:
    parts = re.findall(r"[a-z]+|[0-9]+", names.fold(text))
    return [part.lstrip("0") for part in parts if part not in ("ghe", "seat")]
