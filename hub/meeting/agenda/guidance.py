"""The usual next steps in a room, offered to whoever presides and never forced.

An item is talked about as its kind says (`USUAL`), then decided as its purpose says (`DECIDING`).
The desk offers the first step that it was not told to pass over. None is one the rules refuse.
"""

from __future__ import annotations

from itertools import islice
from typing import TYPE_CHECKING

from hub.meeting.agenda.agenda import FinishItem, StartItem
from hub.meeting.agenda.draft_guidance import amend, on_draft, on_drafts, on_programme
from hub.meeting.agenda.onwards import next_item, turn_of_groups
from hub.meeting.agenda.personnel_guidance import (
    board_agreed,
    on_board,
    on_candidates,
    on_election,
    on_persons,
)
from hub.meeting.agenda.progress import THE_PROGRAMME, progress
from hub.meeting.agenda.purposes import CONCLUDING, EXPLAINING, Purpose, says
from hub.meeting.agenda.steps import Place, Step
from hub.meeting.base import HALL, HUB_ACTOR, Asked, Refused
from hub.meeting.kinds import (
    ItemKind,
    Outcome,
    RequestKind,
    RequestStage,
    Stage,
    StepKind,
    SubjectKind,
    VoteStage,
)
from hub.meeting.sitting.discussion import GROUP_ROOM, group_rooms, summary_key
from hub.meeting.sitting.groups_ending import EndGroupDiscussions
from hub.meeting.speaking.calling import next_to_speak
from hub.meeting.speaking.registration import OpenRegistration
from hub.meeting.state.vote_state import Subject
from hub.meeting.votes.vote_opening import PrepareVote, RepeatVote
from hub.meeting.votes.vote_subjects import outcome, refuse_untimely
from hub.meeting.votes.votes import UNDECIDED, just_annulled

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator

    from hub.meeting.base import Command
    from hub.meeting.state.meeting import Item, Meeting
    from hub.meeting.state.vote_state import Vote

    Advice = Callable[[Place], Iterator[Step]]

SPOKEN = frozenset({RequestStage.SPOKEN, RequestStage.SPEAKING, RequestStage.WRITTEN})
DISCUSSIONS = ItemKind.GROUP_DISCUSSION, ItemKind.PLENARY_DISCUSSION
MOST_STEPS = 8


def adopt_agenda(at: Place) -> Iterator[Step]:
    """A programme that has no item for its own adoption is adopted when the opening is over."""
    own_item = Purpose.PROGRAMME in progress(at.meeting).purposes.values()
    tried = at.meeting.procedure.versions or outcome(at.meeting, THE_PROGRAMME) != Outcome.WAITING
    following = _following(at)
    if not (own_item or tried or (following and following.kind is ItemKind.OPENING)):
        yield from on_programme(at)


def present(at: Place) -> Iterator[Step]:
    """A paper is followed by its appraisal; it is discussed at once only if it never is later."""
    following = _following(at)
    later = at.meeting.agenda[at.meeting.agenda.index(at.item.id) :]
    owed = at.item.id in progress(at.meeting).owed
    if not owed and following and following.kind in (ItemKind.APPRAISAL_REPORT, *DISCUSSIONS):
        yield Step(StepKind.NEXT_ITEM, at.item.id, StartItem(room=at.room, item=following.id))
    elif owed or all(at.meeting.items[key].kind not in DISCUSSIONS for key in later):
        yield from discuss(at)


def discuss(at: Place) -> Iterator[Step]:
    """Whoever wishes to speak can register, unless that has happened or the chair only sums up."""
    heard = _heard(at, RequestKind.DISCUSSION) or _heard(at, RequestKind.QUESTION)
    if not (heard or at.meeting.rooms[at.room].registration or says(CONCLUDING, at.item.title)):
        yield Step(StepKind.DISCUSS, at.item.id, OpenRegistration(room=at.room))


def explain(at: Place) -> Iterator[Step]:
    """Whoever submitted it explains, once somebody has spoken, unless that is the next item."""
    following = _following(at)
    comes = following is not None and says(EXPLAINING, following.title)
    if _heard(at, RequestKind.DISCUSSION) and not (comes or _heard(at, RequestKind.EXPLANATION)):
        yield Step(StepKind.EXPLAIN, at.item.id)


def end_discussion(at: Place) -> Iterator[Step]:
    """A group that has heard everybody ends its discussion, and sums it up."""
    if at.meeting.rooms[at.room].kind == GROUP_ROOM:
        yield Step(StepKind.END_DISCUSSION, at.item.id, FinishItem(room=at.room, item=at.item.id))


USUAL: dict[ItemKind, tuple[Advice, ...]] = {
    ItemKind.OPENING: (adopt_agenda,),
    ItemKind.REPORT: (),
    ItemKind.SUBMISSION: (present, explain),
    ItemKind.APPRAISAL_REPORT: (present,),
    ItemKind.DRAFT_RESOLUTION: (present, explain),
    ItemKind.GROUP_DISCUSSION: (discuss, end_discussion),
    ItemKind.PLENARY_DISCUSSION: (discuss, explain),
    ItemKind.QUESTIONING: (discuss,),
    ItemKind.PERSONNEL: (),
    ItemKind.VOTE: (),
    ItemKind.CLOSING: (),
    ItemKind.OTHER: (),
}
DECIDING: dict[Purpose, Advice] = {
    Purpose.PROGRAMME: on_programme,
    Purpose.MINUTES: on_draft,
    Purpose.DRAFT: on_draft,
    Purpose.DRAFTS: on_drafts,
    Purpose.BOARD: on_board,
    Purpose.CANDIDATES: on_candidates,
    Purpose.ELECTION: on_election,
    Purpose.PERSONS: on_persons,
}


def next_steps(meeting: Meeting, room: str) -> list[Step]:
    """Return what is usual next in a room, and what follows if that is passed over."""
    steps = (step for step in _steps(meeting, room) if _is_allowed(meeting, step.command))
    return list(islice(steps, MOST_STEPS))


def _steps(meeting: Meeting, room: str) -> Iterator[Step]:
    here, sitting = meeting.rooms[room], meeting.sittings.get(meeting.sitting or "")
    vote, item = meeting.votes.get(here.vote or ""), meeting.items.get(here.item or "")
    if sitting is None or sitting.stage is not Stage.OPEN:
        return
    if here.speech or (vote and vote.stage in UNDECIDED):
        return
    if vote and vote.stage is VoteStage.PREPARED:
        yield from _before_opening(meeting, vote)
        return
    if vote and just_annulled(vote, item):
        yield Step(StepKind.REPEAT, vote.item or "", RepeatVote(vote=vote.id), vote.id)
    if item and not next_to_speak(meeting, room):
        yield from _on_item(Place(meeting, room, item))
    yield from _between_items(meeting) if room == HALL else _sum_up(meeting, room)


def _on_item(at: Place) -> Iterator[Step]:
    now = progress(at.meeting)
    if at.item.id not in now.decided and not _voting_begun(at):
        for advice in USUAL[at.item.kind]:
            yield from advice(at)
    if at.item.id in now.owed:
        yield from DECIDING[now.purposes[at.item.id]](at)
    elif now.purposes.get(at.item.id) is Purpose.BOARD and board_agreed(at):
        yield from on_board(at)
    else:
        yield from amend(at)


def _before_opening(meeting: Meeting, vote: Vote) -> Iterator[Step]:
    """What has come in between since a vote was prepared is dealt with first."""
    if any(meeting.rooms[key].item for key in group_rooms(meeting)):
        yield Step(StepKind.END_GROUPS, turn_of_groups(meeting)[0].id, EndGroupDiscussions())
    try:
        refuse_untimely(meeting, vote.about, vote.item, vote)
    except Refused:
        if vote.item in progress(meeting).owed:
            yield from on_draft(Place(meeting, vote.room, meeting.items[vote.item]))
        yield Step(StepKind.PUT_AWAY, vote.item or "", of=vote.id)


def _between_items(meeting: Meeting) -> Iterator[Step]:
    """Before the hall goes on it decides on changes of the programme, and waits for the groups."""
    item = meeting.rooms[HALL].item
    for key, proposal in meeting.procedure.proposals.items():
        about = Subject(kind=SubjectKind.AGENDA, of=key)
        waits = outcome(meeting, about) is Outcome.WAITING
        if waits and _is_allowed(meeting, PrepareVote(title=proposal.reason, about=about)):
            yield Step(StepKind.CHANGE_AGENDA, item or "", of=key)
    if discussions := turn_of_groups(meeting):
        if item:
            yield Step(StepKind.TO_GROUPS, item, FinishItem(item=item))
        else:
            yield Step(StepKind.END_GROUPS, discussions[0].id, EndGroupDiscussions())


def _sum_up(meeting: Meeting, room: str) -> Iterator[Step]:
    """What a group has discussed comes back to the plenary."""
    ended = [item for item, rooms in meeting.procedure.discussed.items() if room in rooms]
    sent = not ended or summary_key(ended[-1], room) in meeting.procedure.summaries
    if not (sent or meeting.rooms[room].item):
        yield Step(StepKind.SUMMARY, ended[-1])


def _is_allowed(meeting: Meeting, command: Command | None) -> bool:
    try:
        return command is None or bool(command.decide(meeting, Asked(HUB_ACTOR, meeting.at)))
    except Refused:
        return False


def _following(at: Place) -> Item | None:
    """Return what the room goes on to, unless the groups come first."""
    following = at.meeting.items.get(next_item(at.meeting, at.room) or "")
    return None if turn_of_groups(at.meeting) else following


def _heard(at: Place, kind: RequestKind) -> bool:
    """Say whether somebody has had the floor so on this item, in this room."""
    return any(
        request.kind is kind and request.stage in SPOKEN
        for request in at.meeting.requests.values()
        if (request.item, request.room) == (at.item.id, at.room)
    )


def _voting_begun(at: Place) -> bool:
    """Say whether the voting on an item's parts has begun: then its discussion is over."""
    parts = (SubjectKind.ISSUE, SubjectKind.AMENDMENT)
    about = (one.about for one in at.meeting.votes.values() if one.item == at.item.id)
    return any(one is not None and one.kind in parts for one in about)
