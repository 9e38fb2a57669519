"""What stands beside a line: its events in plain words, and what a hand changed in it."""

from __future__ import annotations

import re
from functools import partial
from typing import TYPE_CHECKING, NamedTuple

from hub.catalogue import text
from office.documents.compare.rules import marked_words
from office.kit.written import length
from office.record.account import in_the_hall
from office.record.event_names import key_of_event

if TYPE_CHECKING:
    from office.record.account import Account, Happening
    from office.record.drafting import Line
    from office.record.minutes.rules import Entry

AROUND = 20  # events shown before and after a line's own


class Moment(NamedTuple):
    number: int
    hour: str
    words: str
    own: bool  # the chosen line rests on it


class Journal(NamedTuple):
    moments: list[Moment]
    total: int


def pieces(entry: Entry) -> list[tuple[str, str]]:
    """Return a line in stretches, each with its tag: "ins", "del", "b" or none."""
    line = entry.line
    if entry.hand and not line.text:
        return [(entry.source, "del")]
    inked = marked_words(entry.source, line.text)[1] if entry.hand else [(line.text, False)]
    bold = re.compile(f"({'|'.join(map(re.escape, line.bold))})") if line.bold else None
    return [
        (part, "ins" if new else "b" if part in line.bold else "")
        for stretch, new in inked
        for part in (bold.split(stretch) if bold else (stretch,))
    ]


def journal_of(account: Account, line: Line, language: str) -> Journal:
    """Return the events of a line's item, or of its sitting, near those it rests on."""
    first, own = account.by_number.get(line.events[0]), set(line.events)
    place = (line.item, "" if line.item or not first else first.sitting)
    every = [
        one
        for one in account.happenings
        if one.number in own or (one.item, "" if one.item else one.sitting) == place
    ]
    at = next((at for at, one in enumerate(every) if one.number == line.events[0]), 0)
    near = {one.number for one in every[max(0, at - AROUND) : at + AROUND]} | own
    moments = [
        Moment(n, f"{in_the_hall(one.at):%H:%M:%S}", told(account, one, language), n in own)
        for one in every
        if (n := one.number) in near
    ]
    return Journal(moments, len(every))


def told(account: Account, one: Happening, language: str) -> str:
    """Say what happened. Figures come only from what the account holds."""
    say, vote = partial(text, language), account.votes.get(one.vote)
    if speech := next((it for it in account.export.speeches if it.id == str(one.number)), None):
        spoken = length(language, round(speech.spoken_ms / 1000)) if speech.spoken_ms else ""
        who = f"{account.name_of(speech.person)} {say(f'record.speaks_{speech.kind}')}"
        return ", ".join(filter(None, (who, spoken)))
    if one.name == "ResultDeclared" and vote and vote.tally and vote.result:
        verdict = "minutes.declared_passed" if vote.result.passed else "minutes.declared_failed"
        return say(verdict, count=vote.tally.in_favour)
    if one.name == "VoteOpened" and vote and vote.frozen:
        return say("minutes.vote_opened_for", count=vote.frozen.total)
    key = key_of_event(one.name, "minutes.other_event", own="minutes")
    return say(key, place=account.places.get(one.item, ""), count=1).strip()
