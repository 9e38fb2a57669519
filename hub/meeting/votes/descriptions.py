"""Describes what a vote is on. The hall, the portal, feeds, news and open data all use it."""

import re

from msgspec import Struct

from hub.meeting.agenda.confirmations import ON_AN_ELECTION
from hub.meeting.agenda.purposes import ABOUT_REMOVAL, ON_A_RESULT, RELIEF, RESOLUTION, plain, says
from hub.meeting.kinds import SubjectKind, VoteKind
from hub.meeting.personnel.sheet_views import rounds
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Subject, Vote
from hub.meeting.votes.drafts import drafts

NAMES_RESOLUTION = re.compile(
    r"^((thao luan|xem xet|bieu quyet|quyet dinh)( va)? )*(thong qua )?(toan van )?(du thao )?"
    r"nghi quyet\b"
)


ON_A_PART = frozenset({VoteKind.AMENDMENT, VoteKind.ISSUE})
# These are taken under an item, and do not decide it.
INCIDENTAL = ON_A_PART | {VoteKind.PROCEDURE, VoteKind.AGENDA_CHANGE, VoteKind.CANDIDATES}


class Candidacy(Struct, frozen=True):
    """The post that one line of an election's ballot stands for, and the post's round."""

    post: str
    round: int


class Description(Struct, frozen=True):
    """A vote's kind, and the ids of the items that it belongs to. It holds no choice or count."""

    kind: VoteKind
    items: tuple[str, ...] = ()
    lines: tuple[Candidacy, ...] = ()  # of an election


def describe(meeting: Meeting, vote: Vote) -> Description:
    """Describe a vote. Pass only as much of the meeting as the reader may know."""
    items = drafts(meeting, vote) or ((vote.item,) if vote.item else ())
    return Description(vote_kind(meeting, vote), items, _lines(meeting, vote))


def _lines(meeting: Meeting, vote: Vote) -> tuple[Candidacy, ...]:
    if not (vote.sheet and vote.election):
        return ()
    posts, again = {part.id: part.name for part in vote.sheet.parts}, rounds(meeting, vote)
    return tuple(Candidacy(posts[line.part], again.get(line.part, 1)) for line in vote.sheet.lines)


def vote_kind(meeting: Meeting, vote: Vote) -> VoteKind:
    """Return what a vote decides: by its ballot or subject; for a draft or motion, by title."""
    if vote.sheet:
        return VoteKind(vote.sheet.kind)
    if vote.about and not vote.is_about(SubjectKind.DRAFT, SubjectKind.MOTION):
        return _kind_of_subject(meeting, vote, vote.about)
    if says(ON_A_RESULT, vote.title) or _follows_election(meeting, vote):
        return VoteKind.CONFIRMATION
    if says(NAMES_RESOLUTION, vote.title):
        return VoteKind.RESOLUTION
    before, *after = RELIEF.split(plain(vote.title), maxsplit=1)
    return VoteKind.RELIEF if after and not ABOUT_REMOVAL.search(before) else VoteKind.OTHER


def _kind_of_subject(meeting: Meeting, vote: Vote, about: Subject) -> VoteKind:
    if about.kind in (SubjectKind.AMENDMENT, SubjectKind.CONFIRMATION, SubjectKind.RELIEF):
        return VoteKind(about.kind)
    if about.kind is SubjectKind.AGENDA:
        return VoteKind.AGENDA_CHANGE if about.of else VoteKind.AGENDA
    if about.kind is SubjectKind.PROCEDURE:
        return VoteKind.CANDIDATES if about.part == "candidates" else VoteKind.PROCEDURE
    if about.kind is SubjectKind.CONSENT:
        return VoteKind.DRAFTS
    # A draft that was taken out of a list is an issue of that list, and still a whole draft.
    if about.kind is SubjectKind.ISSUE and not drafts(meeting, vote):
        return VoteKind.ISSUE
    return VoteKind.RESOLUTION if says(RESOLUTION, vote.title) else VoteKind.OTHER


def _follows_election(meeting: Meeting, vote: Vote) -> bool:
    """Say whether a vote is a resolution on an election that was held under its item."""
    return says(ON_AN_ELECTION, vote.title) and any(
        ballot.election and ballot.item == vote.item and int(ballot.id) < int(vote.id)
        for ballot in meeting.votes.values()
    )
