"""What stands beside a paragraph: its events in plain words, and what was edited in it."""

from functools import partial
from typing import NamedTuple

from hub.catalogue import text
from office.decisions.record.account import Account, Happening, to_local_time
from office.decisions.record.drafting.wording import DraftParagraph
from office.decisions.record.event_names import key_of_event
from office.decisions.record.minutes.rules import Entry
from office.kit.formats import format_duration
from office.papers.paperwork.drawing import marked_runs

AROUND = 20  # events shown before and after a paragraph's own


class Moment(NamedTuple):
    number: int
    hour: str
    words: str
    own: bool  # the chosen paragraph rests on it


class Journal(NamedTuple):
    """The events listed beside a paragraph, and how many its item or sitting has in all."""

    moments: list[Moment]
    total: int


def tagged_runs(entry: Entry) -> list[tuple[str, list[str]]]:
    """Split a paragraph into stretches, each with its tags: "ins", "del", "b", "i", "u"."""
    if entry.hand and not entry.paragraph.text:
        return [(entry.source, ["del"])]
    return marked_runs(entry.source if entry.hand else entry.paragraph.text, entry.paragraph.block)


def journal_of(account: Account, paragraph: DraftParagraph, language: str) -> Journal:
    """Return the events of a paragraph's item, or of its sitting, near those that it rests on."""
    first, line_events = account.by_number.get(paragraph.events[0]), set(paragraph.events)
    place = (paragraph.item, "" if paragraph.item or not first else first.sitting)
    related = [
        happening
        for happening in account.happenings
        if happening.number in line_events
        or (happening.item, "" if happening.item else happening.sitting) == place
    ]
    at = next((at for at, entry in enumerate(related) if entry.number == paragraph.events[0]), 0)
    near = {entry.number for entry in related[max(0, at - AROUND) : at + AROUND]} | line_events
    moments = [
        Moment(
            n,
            f"{to_local_time(entry.at):%H:%M:%S}",
            describe_event(account, entry, language),
            n in line_events,
        )
        for entry in related
        if (n := entry.number) in near
    ]
    return Journal(moments, len(related))


def describe_event(account: Account, happening: Happening, language: str) -> str:
    """Return an event in plain words. Figures come only from what the account holds."""
    t, vote = partial(text, language), account.votes.get(happening.vote)
    if speech := next(
        (entry for entry in account.export.speeches if entry.id == str(happening.number)), None
    ):
        spoken = (
            format_duration(language, round(speech.spoken_ms / 1000)) if speech.spoken_ms else ""
        )
        who = f"{account.name_of(speech.person)} {t(f'record.speaks_{speech.kind}')}"
        return ", ".join(filter(None, (who, spoken)))
    if happening.name == "ResultDeclared" and vote and vote.tally and vote.result:
        verdict = "minutes.declared_passed" if vote.result.passed else "minutes.declared_failed"
        return t(verdict, count=vote.tally.in_favour)
    if happening.name == "VoteOpened" and vote and vote.frozen:
        return t("minutes.vote_opened_for", count=vote.frozen.total)
    key = key_of_event(happening.name, "minutes.other_event", own="minutes")
    return t(key, place=account.places.get(happening.item, ""), count=1).strip()
