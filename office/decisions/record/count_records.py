"""The counting committee's records as printed in the hall, without the blanks to fill by hand."""

from collections.abc import Iterator

from msgspec.structs import replace

from hub.catalogue import LANGUAGES
from hub.meeting.kinds import VoteStage
from hub.meeting.personnel.sheet_results import as_told
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote
from hub.record.may_leave import only_listed
from hub.record.shapes import Export
from hub.record.vote_export import SECRET
from office.decisions.record.account import Counted, SheetWords
from office.sessions.session.paper.minutes import minutes_of
from office.sessions.session.paper.rounds import heading_of
from office.sessions.session.paper.sheet_minutes import CountingRecord
from office.text.official.document import DOTS, Paragraph, Table


def counted_in(meeting: Meeting, export: Export) -> dict[str, dict[str, tuple[Counted, ...]]]:
    ids = [
        vote.id for vote in export.votes if vote.form in SECRET and vote.stage is VoteStage.DECLARED
    ]
    return {
        language: {
            value: tuple(_filled_blocks(meeting, meeting.votes[value], language)) for value in ids
        }
        for language in LANGUAGES
    }


def sheets_in(meeting: Meeting, export: Export) -> dict[str, dict[str, SheetWords]]:
    votes = [meeting.votes[vote.id] for vote in export.votes if vote.sheet]
    return {
        language: {vote.id: _sheet_words(meeting, vote, language) for vote in votes}
        for language in LANGUAGES
    }


def _sheet_words(meeting: Meeting, vote: Vote, language: str) -> SheetWords:
    title = heading_of(meeting, vote, language)
    if vote.sheet_result is None or vote.stage is not VoteStage.DECLARED:
        return SheetWords(title=title)
    record = CountingRecord(meeting, vote, language, counts=False)
    ended = zip(record.sheet.lines, as_told(vote, vote.sheet_result.outcomes), strict=True)
    return SheetWords(
        title=title,
        people=tuple(map(record.person, record.sheet.lines)),
        outcomes=tuple("" if end == "none" else record.follows(line, end) for line, end in ended),
        vacant=tuple(record.vacant()),
    )


def _filled_blocks(meeting: Meeting, vote: Vote, language: str) -> Iterator[Counted]:
    """Yield a counting record's blocks, without its blank lines and its closing sentence."""
    if vote.sheet:
        listed = replace(vote, sheet=only_listed(vote.sheet))
        blocks = CountingRecord(meeting, listed, language, counts=False).blocks()
    else:
        blocks = minutes_of(meeting, vote, language, counts=False)
    for block in blocks[:-1]:  # the closing sentence is about signing
        if isinstance(block, Table) or (isinstance(block, Paragraph) and not _is_blank(block)):
            yield block


def _is_blank(paragraph: Paragraph) -> bool:
    """Return whether a paragraph is like "- label: ....", to be filled in by hand."""
    return paragraph.text.startswith("- ") and DOTS in paragraph.text.partition(": ")[2]
