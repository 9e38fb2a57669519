"""The counting committee's records, as printed in the hall but without what a pen fills in."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.catalogue import LANGUAGES
from hub.meeting.kinds import VoteStage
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


def counted_in(meeting: Meeting, told: Export) -> dict[str, dict[str, tuple[Counted, ...]]]:
    """Return the record of each declared secret ballot that is told, by language and vote."""
    ids = [one.id for one in told.votes if one.form in SECRET and one.stage is VoteStage.DECLARED]
    return {
        language: {one: tuple(_filled(meeting, meeting.votes[one], language)) for one in ids}
        for language in LANGUAGES
    }


def _filled(meeting: Meeting, vote: Vote, language: str) -> Iterator[Counted]:
    if vote.sheet:
        blocks = Record(meeting, vote, language, counts=False).blocks()
    else:
        blocks = minutes_of(meeting, vote, language, counts=False)
    for block in blocks[:-2]:  # the last two are for signing
        if isinstance(block, Facts):
            yield Facts(tuple(row for row in block.rows if DOTS not in row[1]))
        elif isinstance(block, Text | Grid):
            yield block
