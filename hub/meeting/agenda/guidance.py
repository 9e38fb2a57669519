"""The usual next steps in a room, offered to whoever presides and never forced.

An item is talked about as its kind says (`USUAL`), then decided as its purpose says (`DECIDING`).
The desk offers the first step that it was not told to pass over. None is one the rules refuse.
"""

from collections.abc import Callable, Iterator
from itertools import islice

from hub.errors import UserError
from hub.meeting.agenda.agenda import FinishItem, StartItem
from hub.meeting.agenda.back_to_ballot import back_to_ballot, prepared_again
from hub.meeting.agenda.body_guidance import body_steps
from hub.meeting.agenda.confirmations import unconfirmed
from hub.meeting.agenda.next_items import next_item, turn_of_groups
from hub.meeting.agenda.progress import (
    THE_BOARD,
    THE_PROGRAMME,
    ballot_item,
    elections_for,
    elects_first,
    failed_programme,
    progress,
)
from hub.meeting.agenda.purposes import (
    CONCLUDING,
    EXPLAINING,
    RELIEF,
    REMOVAL,
    Purpose,
    plain,
    says,
)
from hub.meeting.agenda.repeat_votes import after_annulment, on_reopened, programme_again
from hub.meeting.agenda.steps import Place, Step
from hub.meeting.agenda.succession import successor
from hub.meeting.base import HALL, HUB_ACTOR, Command, CommandContext
from hub.meeting.conditions import MAX_TITLE_LENGTH
from hub.meeting.kinds import (
    ItemKind,
    Outcome,
    RequestKind,
    RequestStage,
    SeriesKind,
    Stage,
    StepKind,
    SubjectKind,
    VoteStage,
)
from hub.meeting.personnel.election_ballots import posts_to_come
from hub.meeting.personnel.elections import CloseCandidates
from hub.meeting.personnel.sheets import SheetLine
from hub.meeting.questioning.question_stages import groups_on
from hub.meeting.sitting.discussion import GROUP_ROOM, group_rooms, summary_key
from hub.meeting.sitting.group_closure import EndGroupDiscussions
from hub.meeting.sitting.presidium import replacement_chair
from hub.meeting.sitting.rooms import HandOverPresiding
from hub.meeting.speaking.availability import next_to_speak
from hub.meeting.speaking.registration import OpenRegistration
from hub.meeting.state.election_state import Candidate, Election
from hub.meeting.state.meeting import Item, Meeting
from hub.meeting.state.procedure_state import Draft, Series
from hub.meeting.state.question_state import GroupStage
from hub.meeting.state.vote_state import THE_DRAFT, Subject, Vote
from hub.meeting.votes.committee import OPEN_FORMS, is_person, sheets_to_come
from hub.meeting.votes.drafts import deciding
from hub.meeting.votes.effective_results import draft_decided, is_adopted
from hub.meeting.votes.vote_refusals import refuse_inconsistent
from hub.meeting.votes.vote_start import PrepareVote
from hub.meeting.votes.vote_subjects import (
    amendment_outcome,
    of_amendment,
    of_candidates,
    outcome,
    refuse_untimely,
    series_on,
)
from hub.meeting.votes.votes import UNDECIDED, put_by

type Advice = Callable[[Place], Iterator[Step]]


def on_draft(at: Place) -> Iterator[Step]:
    """Drafts that go together are voted on together, unless one was taken out."""
    series, part = _in_list(at)
    about = deciding(series, part) if series and part else None
    if series and about and about.kind is SubjectKind.CONSENT:
        for listed in (draft for draft in series.parts.values() if draft.out_by is None):
            yield from _before_the_whole(at._replace(item=at.meeting.items[listed.item or ""]))
        yield _vote(at, StepKind.CONSENT, series.title, about)
    else:
        yield from _before_the_whole(at)
        yield _vote(at, StepKind.VOTE, at.item.title, about or THE_DRAFT)


def on_drafts(at: Place) -> Iterator[Step]:
    """Under "the resolutions are adopted", those presented before are put one by one."""
    for key, host in progress(at.meeting).voted_under.items():
        if host == at.item.id and not draft_decided(at.meeting, key):
            yield from on_draft(at._replace(item=at.meeting.items[key]))


def on_programme(at: Place) -> Iterator[Step]:
    """An item that is this vote gives its title; under another the desk words it."""
    if failed_programme(at.meeting):  # `programme_again` has offered it
        return
    if at.item.kind is ItemKind.VOTE:
        yield _vote(at, StepKind.ADOPT_AGENDA, at.item.title, THE_PROGRAMME)
    else:
        yield Step(StepKind.ADOPT_AGENDA, at.item.id)


def amend(at: Place) -> Iterator[Step]:
    """Amendments are voted on first, in their order."""
    procedure = at.meeting.procedure
    for amendment in (procedure.amendments[key] for key in procedure.order):
        if (
            amendment.item == at.item.id
            and amendment_outcome(at.meeting, amendment) is Outcome.WAITING
        ):
            title = ": ".join(part for part in (amendment.place, amendment.text) if part)
            yield _vote(at, StepKind.AMENDMENT, title, of_amendment(amendment))


def _before_the_whole(at: Place) -> Iterator[Step]:
    yield from amend(at)
    series = series_on(at.meeting, at.item.id)
    for part in series.parts.values() if series else ():
        if series and outcome(at.meeting, deciding(series, part)) is Outcome.WAITING:
            yield _vote(at, StepKind.ISSUE, part.title, deciding(series, part))


def _in_list(at: Place) -> tuple[Series, Draft] | tuple[None, None]:
    result = (
        (series, part)
        for series in at.meeting.procedure.series.values()
        for part in series.parts.values()
        if series.kind is SeriesKind.CONSENT and not series.dropped and part.item == at.item.id
    )
    return next(result, None) or (None, None)


def _vote(at: Place, kind: StepKind, title: str, about: Subject) -> Step:
    votes = (vote for vote in reversed(at.meeting.votes.values()) if vote.opened_at is not None)
    alike = (
        vote
        for vote in votes
        if (vote.item, vote.about or THE_DRAFT, vote.sheet) == (at.item.id, about, None)
    )
    last = next(alike, None)
    repeats = (
        last.id if last and last.stage is VoteStage.ANNULLED and not last.repeated_by else None
    )
    command = PrepareVote(
        room=at.room, title=title[:MAX_TITLE_LENGTH], item=at.item.id, about=about, repeats=repeats
    )
    return Step(kind, at.item.id, command)


def on_candidates(at: Place) -> Iterator[Step]:
    """The posts, somebody for every seat, then the council's open vote on the list."""
    if not _elections(at):
        target = ballot_item(progress(at.meeting), at.item.id)
        yield Step(StepKind.PLAN_ELECTION, at.item.id, of=target)
    for election in (entry for entry in _elections(at) if entry.closed_by is None):
        standing = [(len(election.standing(post.id)), post.seats) for post in election.posts]
        if vote := _agreed(at, of_candidates(election.id), "danh sach"):
            closing = CloseCandidates(election=election.id, vote=vote)
            yield Step(StepKind.CLOSE_LIST, at.item.id, closing, election.id, vote)
        if any(count < seats for count, seats in standing):
            yield Step(StepKind.NOMINATE, at.item.id, of=election.id)
        if not vote and all(count for count, _ in standing):
            yield Step(StepKind.CLOSE_LIST, at.item.id, of=election.id)


def on_election(at: Place) -> Iterator[Step]:
    """A post is freed before it is filled; ballots follow each other while seats are free."""
    if _relief_due(at):
        yield from on_persons(at)
    yield from on_candidates(at)
    for election in (entry for entry in _elections(at) if posts_to_come(at.meeting, entry)):
        yield from _board_first(at)
        yield Step(StepKind.ELECTION_BALLOT, at.item.id, of=election.id)


def on_persons(at: Place) -> Iterator[Step]:
    """Once there is a board the desk asks on whom, unless a sheet has only waited for the board."""
    is_open_vote = _relief_due(at) and not says(REMOVAL, at.item.title)
    if not is_open_vote:
        yield from _board_first(at)
    for vote in _votes(at):
        if vote.sheet and not vote.election and put_by(at.meeting, vote):
            yield Step(StepKind.SECRET_VOTE, at.item.id, prepared_again(vote))
            return
    yield Step(StepKind.RELIEF if _relief_due(at) else StepKind.NAME_PERSONS, at.item.id)


def on_board(at: Place) -> Iterator[Step]:
    """The council chooses the board by an open vote; then its members are put down."""
    yield Step(StepKind.COUNTING_BOARD, at.item.id, vote=board_agreed(at))


def board_agreed(at: Place) -> str | None:
    """Return the vote that has chosen a board which is not put down yet."""
    return _agreed(at, THE_BOARD, "kiem phieu")


def _board_first(at: Place) -> Iterator[Step]:
    if board_agreed(at) or not board_fits(at.meeting, _elections(at)):
        yield from on_board(at)


def board_fits(meeting: Meeting, elections: list[Election]) -> bool:
    """Say whether those chosen to count may count these ballots: delegates, and no candidates."""
    if meeting.committee is None:
        return False
    standing: list[SheetLine | Candidate] = [
        line for sheet in sheets_to_come(meeting) for line in sheet.lines
    ]
    standing += [
        candidate
        for each in elections
        for candidate in each.candidates.values()
        if not candidate.withdrawn
    ]
    members = [meeting.people[member] for member in meeting.committee.members]
    return all(member.mandate for member in members) and not any(
        is_person(entry, member.id, member.name) for entry in standing for member in members
    )


def _agreed(at: Place, about: Subject, words: str) -> str | None:
    """Return the newest open vote that passed on this, by its subject or title, unless used."""
    used = {election.closed_by for election in at.meeting.elections.values()}
    used.add(at.meeting.committee.vote if at.meeting.committee else None)
    for vote in reversed(at.meeting.votes.values()):
        titled = vote.item == at.item.id and words in plain(vote.title)
        on_it = vote.about == about if vote.about and vote.about.part else titled
        if on_it and vote.form in OPEN_FORMS and is_adopted(at.meeting, vote.id):
            return None if vote.id in used else vote.id
    return None


def _relief_due(at: Place) -> bool:
    votes = (vote for vote in _votes(at) if vote.stage is VoteStage.DECLARED and vote.is_standalone)
    return says(RELIEF, at.item.title) and not any(votes)


def _votes(at: Place) -> Iterator[Vote]:
    return (vote for vote in reversed(at.meeting.votes.values()) if vote.item == at.item.id)


def _elections(at: Place) -> list[Election]:
    return elections_for(at.meeting, progress(at.meeting), at.item.id)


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
    if room == HALL and (chair := replacement_chair(meeting)):
        yield Step(StepKind.HAND_OVER, here.item or "", HandOverPresiding(to=chair), here.presiding)
    owed = list(_confirming(meeting)) if room == HALL else []
    # The outgoing chair puts the resolution on the new chair's election, and then hands over.
    yield from (step for step in owed if step.item == here.item)
    if room == HALL and (chair := successor(meeting)):
        yield Step(StepKind.HAND_OVER, here.item or "", HandOverPresiding(to=chair))
    if vote:
        yield from _after_vote(meeting, vote, item)
    if item and _issues_undecided(meeting, item):
        yield Step(StepKind.DECIDE_ISSUES, item.id)
    if item and not next_to_speak(meeting, room):
        yield from _on_item(Place(meeting, room, item))
    yield from (step for step in owed if step.item != here.item)
    yield from _between_items(meeting) if room == HALL else _sum_up(meeting, room)


def _confirming(meeting: Meeting) -> Iterator[Step]:
    """Yield one step for each item whose elections still need their resolution."""
    for item, election in {each.item: each.election for each in unconfirmed(meeting)}.items():
        yield Step(StepKind.CONFIRM_ELECTION, item, of=election)


def _issues_undecided(meeting: Meeting, item: Item) -> bool:
    """Without a group of issues on its item, questioning would run as plain speeches."""
    if item.kind is not ItemKind.QUESTIONING or groups_on(meeting, item.id):
        return False
    return any(
        group.item in (item.id, None) and group.stage is not GroupStage.DROPPED
        for group in meeting.questioning.groups.values()
    )


def _after_vote(meeting: Meeting, vote: Vote, item: Item | None) -> Iterator[Step]:
    yield from after_annulment(meeting, vote, item)
    if vote.about == THE_BOARD:
        yield from back_to_ballot(meeting, vote, item)
    if not any(_agenda_changes(meeting)):  # adopting a change adopts the programme with it
        yield from programme_again(meeting)


def _on_item(at: Place) -> Iterator[Step]:
    if at.meeting.host:
        yield from amend(at)
        yield from body_steps(at, at.meeting.host)
        return
    now = progress(at.meeting)
    if at.item.id not in now.decided and not _voting_begun(at):
        for advice in USUAL[at.item.kind]:
            yield from advice(at)
    if elects_first(at.meeting, now, at.item.id):
        yield from on_election(at)
    elif at.item.id in now.owed:
        yield from DECIDING[now.purposes[at.item.id]](at)
    elif now.purposes.get(at.item.id) is Purpose.BOARD and board_agreed(at):
        yield from on_board(at)
    elif at.item.id in now.reopened & now.decided:
        yield from on_reopened(at)
    else:
        yield from amend(at)


def _before_opening(meeting: Meeting, vote: Vote) -> Iterator[Step]:
    """What has come in between since a vote was prepared is dealt with first."""
    if any(meeting.rooms[key].item for key in group_rooms(meeting)):
        yield Step(StepKind.END_GROUPS, turn_of_groups(meeting)[0].id, EndGroupDiscussions())
    try:
        refuse_inconsistent(meeting, vote)
    except UserError:
        yield Step(StepKind.PUT_AWAY, vote.item or "", of=vote.id)
        return
    try:
        refuse_untimely(meeting, vote.about, vote.item, vote)
    except UserError:
        if vote.item in progress(meeting).owed:
            yield from on_draft(Place(meeting, vote.room, meeting.items[vote.item]))
        yield Step(StepKind.PUT_AWAY, vote.item or "", of=vote.id)


def _agenda_changes(meeting: Meeting) -> Iterator[Step]:
    item = meeting.rooms[HALL].item
    for key, proposal in meeting.procedure.proposals.items():
        about = Subject(kind=SubjectKind.AGENDA, of=key)
        waits = outcome(meeting, about) is Outcome.WAITING
        if waits and _is_allowed(meeting, PrepareVote(title=proposal.reason, about=about)):
            yield Step(StepKind.CHANGE_AGENDA, item or "", of=key)


def _between_items(meeting: Meeting) -> Iterator[Step]:
    """Before the hall goes on it decides on changes of the programme, and waits for the groups."""
    item = meeting.rooms[HALL].item
    yield from _agenda_changes(meeting)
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
        return command is None or bool(
            command.decide(meeting, CommandContext(HUB_ACTOR, meeting.at))
        )
    except UserError:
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
    about = (vote.about for vote in at.meeting.votes.values() if vote.item == at.item.id)
    return any(subject is not None and subject.kind in parts for subject in about)
