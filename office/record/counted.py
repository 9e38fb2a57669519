"""The counting committee's records, as printed in the hall but without what a pen fills in."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.catalogue import LANGUAGES
from hub.meeting.kinds import VoteStage
from hub.meeting.state import vote_state
from hub.record.vote_export import SECRET
from office.session.paper.blocks import DOTS, Facts, Grid, Text
from office.session.paper.minutes import minutes_of
from office.session.paper.sheet_minutes import Record

if TYPE_CHECKING:
    from collections.abc import Iterator

    from hub.meeting.state.meeting import Meeting
    from hub.meeting.state.vote_state import Vote
    from hub.record.shapes import Export
    from office.record.account import Counted

CHOICES = ("in_favour", "against", "abstain")


def counted_in(meeting: Meeting, told: Export) -> dict[str, dict[str, tuple[Counted, ...]]]:
    """Return the record of each declared secret ballot that is told, by language and vote."""
    ids = [one.id for one in told.votes if one.form in SECRET and one.stage is VoteStage.DECLARED]
    return {
        language: {one: tuple(_filled(meeting, meeting.votes[one], language)) for one in ids}
        for language in LANGUAGES
    }


def _box(vote: Vote) -> vote_state.Counted | None:
    """Return the count of an electronic box, which nobody has entered."""
    if vote.entry or not (vote.tally and vote.frozen):
        return None
    counts = {name: getattr(vote.tally, name) for name in (*CHOICES, "invalid")}
    return vote_state.Counted(issued=vote.frozen.present, returned=sum(counts.values()), **counts)


def _filled(meeting: Meeting, vote: Vote, language: str) -> Iterator[Counted]:
    if vote.sheet:
        blocks = Record(meeting, vote, language, counts=False).blocks()
    else:
        blocks = minutes_of(meeting, vote, language, counts=False, box=_box(vote))
    for block in blocks[:-2]:  # the last two are for signing
        if isinstance(block, Facts):
            yield Facts(tuple(row for row in block.rows if DOTS not in row[1]))
        elif isinstance(block, Text | Grid):
            yield block
