"""The matters that each vote decides. Two votes on the same matter cannot both stand.

A vote's subject gives its matter. Earlier releases recorded many votes without one and went by the
title. Those rules are kept, unchanged, so that their journals give the same results.
"""

import re
from functools import lru_cache
from typing import NamedTuple
from unicodedata import normalize

from hub.meeting.agenda.purposes import (
    BOARD,
    PROGRAMME,
    RESOLUTION,
    has_one_draft,
    is_procedural,
    plain,
    says,
)
from hub.meeting.kinds import SubjectKind
from hub.meeting.state.meeting import Item, Meeting
from hub.meeting.state.vote_state import BESIDE_THE_DRAFT, Subject, Vote
from hub.meeting.votes.drafts import drafts, is_planned_confirmation

FORMULA = re.compile(
    r"\b(bieu quyet( lai)?|thong qua( lai)?|du thao|nghi quyet|toan (van|bo)|ve( viec)?"
    r"|lan (thu )?(\d+|hai|ba))\b"
)
PART = re.compile(r"\b(?:dieu|khoan|diem|chuong|phu luc|phuong an) (?:\d+|[ivx]+|[a-e])\b")


class Matter(NamedTuple):
    """One question before the council. For a draft, `key` is the id of its item."""

    kind: str
    key: str
    part: str = ""


FIRST_PROGRAMME = Matter("programme", "1")


def draft_of(item: str) -> Matter:
    return Matter("draft", item)


@lru_cache(maxsize=2048)
def wording(title: str) -> str:
    """Return a title without accents and without the formula that puts it to the vote."""
    return " ".join(FORMULA.sub("", plain(title)).split())


def matters_by_vote(meeting: Meeting) -> dict[str, tuple[Matter, ...]]:
    """Return the matters of every vote. A list of drafts or of persons has several."""
    result: dict[str, tuple[Matter, ...]] = {}
    named: set[str | None] = set()  # items with a result that names their resolution
    # The vote on a list of candidates or a committee is not on its item's draft, unless it says so.
    cited = {election.closed_by for election in meeting.elections.values()}
    cited |= {entry.committee.vote for entry in meeting.votes.values() if entry.committee}
    for vote in meeting.votes.values():
        old = meeting.votes.get(vote.repeats or "")
        if old and old.id in result and _is_same_question(old, vote):
            result[vote.id] = result[old.id]
        else:
            result[vote.id] = _matters(meeting, vote, named=vote.item in named or vote.id in cited)
        if vote.result and not vote.about and says(RESOLUTION, vote.title):
            named.add(vote.item)
    return result


def _is_same_question(old: Vote, repeat: Vote) -> bool:
    """A repeat may be reworded. The next round of an election is a new question."""
    programme = repeat.about is not None and repeat.about.kind is SubjectKind.AGENDA
    return repeat.item == old.item and not (old.sheet or repeat.sheet or programme)


def _matters(meeting: Meeting, vote: Vote, *, named: bool) -> tuple[Matter, ...]:
    if vote.election:
        return (Matter("vote", vote.id),)
    if vote.sheet:
        people = (
            line.person or f"{line.name}; {line.posts}".casefold() for line in vote.sheet.lines
        )
        return tuple(Matter(vote.sheet.kind, person) for person in people)
    if vote.about and vote.about.kind in BESIDE_THE_DRAFT:
        return (_beside_the_draft(meeting, vote, vote.about),)
    if vote.about:
        return tuple(map(draft_of, drafts(meeting, vote))) or (_subject(meeting, vote, vote.about),)
    return (_question(meeting, vote, named=named),)


def _beside_the_draft(meeting: Meeting, vote: Vote, about: Subject) -> Matter:
    """Return the matter of a confirmation, a relief from office or a motion."""
    if vote.item and is_planned_confirmation(vote, meeting.items[vote.item]):
        return draft_of(vote.item)
    if about.kind is SubjectKind.RELIEF:
        return Matter(about.kind, " ".join(normalize("NFC", about.part).casefold().split()))
    if about.kind is SubjectKind.MOTION:
        return Matter("vote", vote.id)
    # One resolution confirms all elections of an item. After another ballot it is a new one.
    ballots = (
        int(ballot.id)
        for ballot in meeting.votes.values()
        if ballot.election and ballot.sheet_result and int(ballot.id) < int(vote.id)
        if ballot.election == about.of or (vote.item and ballot.item == vote.item)
    )
    return Matter(about.kind, str(max(ballots, default=vote.id)))


def _subject(meeting: Meeting, vote: Vote, about: Subject) -> Matter:
    if about.kind is SubjectKind.PROCEDURE:  # a break refused at ten may be granted at eleven
        return Matter("vote", vote.id)
    return Matter(about.kind, about.of, about.part) if about.of else _programme(meeting, vote)


def _programme(meeting: Meeting, vote: Vote) -> Matter:
    """Once a programme is adopted, a further vote is on its next version."""
    adopted = sum(int(version.vote) < int(vote.id) for version in meeting.procedure.versions)
    return Matter("programme", str(adopted + 1))


def _question(meeting: Meeting, vote: Vote, *, named: bool) -> Matter:
    """Return the matter of an old vote, which has only its title and item to go by."""
    if says(PROGRAMME, vote.title) and not says(RESOLUTION, vote.title):
        return _programme(meeting, vote)
    item = meeting.items.get(vote.item or "")
    if item is None and not says(RESOLUTION, vote.title):
        return Matter("vote", vote.id)
    if item and drafts(meeting, vote) and is_on_draft(vote.title, item, named=named):
        return draft_of(item.id)
    return Matter("question", vote.item or "", with_accents(vote.title))


@lru_cache(maxsize=2048)
def with_accents(title: str) -> str:
    """As `wording`, but Hùng and Hưng are two people."""
    kept, words = wording(title).split(), re.findall(r"\w+", normalize("NFC", title).casefold())
    return " ".join(word for word in words if plain(word) in kept)


def is_on_draft(title: str, item: Item, *, named: bool) -> bool:
    """Say whether a title reads as an item's draft. `named`: an earlier vote has named that."""
    words, own = wording(title).split(), wording(item.title).split()
    if words == own:
        return True
    parts = set(PART.findall(RESOLUTION.split(plain(title))[0]))
    on_part = parts - set(PART.findall(plain(item.title)))
    if on_part or not has_one_draft(item) or is_procedural(title, item) or says(BOARD, title):
        return False
    similar = 2 * sum(word in own for word in words) >= len(words)
    return similar or says(RESOLUTION, title) or not named
