"""Finds people by the label of their seat or by their name."""

import re
from collections.abc import Iterable

from msgspec.structs import replace

from hub.auth.accounts import Account
from hub.meeting.sitting import names
from hub.meeting.sitting.namesakes import apart, with_words
from hub.meeting.state.meeting import Meeting


def find_by_seat(meeting: Meeting, raw_value: str) -> list[str]:
    """Return who sits on a seat, however it is written: `A02`, `a2`, `A-02`, `ghế A 2`."""
    wanted = _seat(raw_value)
    labels = {seat.id: seat.label for seat in meeting.plan.seats}
    return [
        person.id
        for person in meeting.people.values()
        if person.seat
        and wanted in (_seat(person.seat), _seat(labels.get(person.seat) or person.seat))
    ]


def find_by_name(meeting: Meeting, raw_value: str) -> list[str]:
    """Return everybody who has exactly this name, ignoring accents."""
    wanted = names.fold(raw_value).split()
    return [
        person.id for person in meeting.people.values() if names.fold(person.name).split() == wanted
    ]


def accounts_apart(meeting: Meeting, accounts: Iterable[Account]) -> list[Account]:
    """Return accounts with the words that tell namesakes apart added to their names."""
    words = apart(meeting)
    return [
        replace(account, name=with_words(account.name, words.get(account.person)))
        for account in accounts
    ]


def _seat(text: str) -> list[str]:
    """Split a seat's label into its letters and numbers, without leading zeros."""
    parts = re.findall(r"[a-z]+|[0-9]+", names.fold(text))
    return [part.lstrip("0") for part in parts if part not in ("ghe", "seat")]
