"""Count apart those who were present at a vote and could not be reached.

They are part of a tally's `not_voted`, and change no outcome. Only events put anybody here, so the
results of older journals stay as they were declared.
"""

from collections.abc import Iterable, Iterator

from msgspec.structs import replace

from hub.meeting.base import Event, Stamp
from hub.meeting.kinds import Choice, Form, Unreached, VoteStage
from hub.meeting.personnel.sheet_results import outcomes
from hub.meeting.personnel.sheets import MARKS, SheetKind, SheetMark
from hub.meeting.rules.thresholds import breaks_tie, passes
from hub.meeting.sitting.attendance import present_delegates
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Tally, Vote
from hub.meeting.votes.remote_hands import OWN_DEVICE, counted_at, is_settled
from hub.meeting.votes.votes import frozen_of, sheet_of, tally_of_sheet, with_vote


class VotersCutOff(Event, frozen=True):
    """These voters' devices had lost their connection when the vote ended.

    It lists them whether or not they had voted, so it says nothing about a secret ballot. With
    `unknown`, the hub could not tell, and it lists everybody who votes on a device.
    """

    vote: str
    people: tuple[str, ...]
    unknown: bool = False

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        return with_vote(meeting, self.vote, cut_off=self.people, cut_off_unknown=self.unknown)


class RoomsUnreported(Event, frozen=True):
    """A count of hands was confirmed without these remote rooms, which had reported nothing."""

    vote: str
    places: tuple[str, ...]

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        return with_vote(meeting, self.vote, unreported=self.places)


def unreached_events(
    before: Meeting, vote: Vote, lost: frozenset[str] | None
) -> Iterator[VotersCutOff | RoomsUnreported]:
    """Yield whom a vote has missed. It has just been closed, or its count confirmed."""
    if before.votes[vote.id].stage is VoteStage.OPEN:
        present = set(present_delegates(before))
        away = present if lost is None else present & lost
        if people := tuple(who for who in _on_devices(vote) if who in away):
            yield VotersCutOff(vote=vote.id, people=people, unknown=lost is None)
    if vote.tally and not is_settled(vote):
        rooms = set(frozen_of(vote).afar.values()) - {OWN_DEVICE, *vote.hands}
        if rooms:
            yield RoomsUnreported(vote=vote.id, places=tuple(sorted(rooms)))


def _on_devices(vote: Vote) -> Iterable[str]:
    if vote.form in (Form.NAMED, Form.SECRET):
        return (who for who in frozen_of(vote).roll if not vote.box or who in vote.box.voters)
    return counted_at(vote, OWN_DEVICE)


def unreached_people(vote: Vote) -> dict[str, Unreached]:
    """Return who is counted apart, and why. A secret ballot names nobody."""
    if vote.form is Form.SECRET or is_settled(vote):
        return {}
    why = Unreached.MAYBE_CUT_OFF if vote.cut_off_unknown else Unreached.CUT_OFF
    in_rooms = (who for place in vote.unreported for who in counted_at(vote, place))
    cut_off = {who: why for who in vote.cut_off if who not in vote.ballots}
    return cut_off | dict.fromkeys(in_rooms, Unreached.UNREPORTED)


def unreached_counts(vote: Vote) -> dict[Unreached, int]:
    """Return how many are counted apart, for each reason that applies."""
    if vote.form is Form.SECRET and vote.cut_off:
        # The desk has seen who was cut off, so an exact figure would tell it who has voted.
        silent = frozen_of(vote).present - vote.unissued - len(vote.given)
        at_most = min(len(vote.cut_off), silent)
        return {Unreached.MAYBE_CUT_OFF: at_most} if at_most else {}
    reasons = list(unreached_people(vote).values())
    return {why: reasons.count(why) for why in Unreached if why in reasons}


def could_decide(meeting: Meeting, vote: Vote) -> bool:
    """Say whether the ballots of those not reached could change a counted vote's outcome."""
    missing = sum(unreached_counts(vote).values())
    if not (missing and vote.stage is VoteStage.CLOSED):
        return False
    missing += vote.unissued
    if vote.tally:
        return _could_pass(meeting, vote, vote.tally, missing)
    return vote.is_counted and any(
        outcomes(other) != outcomes(vote) for other in _extremes(vote, missing)
    )


def _could_pass(meeting: Meeting, vote: Vote, tally: Tally, missing: int) -> bool:
    """Say whether the missing ballots could carry a vote. They cannot defeat one."""
    base, head = frozen_of(vote).base, meeting.host.casting_voter if meeting.host else ""
    cast = vote.ballots[head].choice if head in vote.ballots else None

    def carried(in_favour: int, casting: Choice | None) -> bool:
        tie = breaks_tie(vote.rule, in_favour, tally.against, base, casting)
        return tie or passes(vote.rule, in_favour, base)

    at_best = Choice.FOR if head in unreached_people(vote) else cast
    return carried(tally.in_favour + missing, at_best) and not carried(tally.in_favour, cast)


def _extremes(vote: Vote, missing: int) -> Iterator[Vote]:
    """Yield the vote as if all missing ballots chose one candidate, or bore the same mark."""
    sheet, tally = sheet_of(vote), tally_of_sheet(vote)
    rows = range(len(tally.lines))
    if sheet.kind is SheetKind.ELECTION:
        ways = [{row: SheetMark.CHOSEN} for row in rows]
    else:
        ways = [dict.fromkeys(rows, mark) for mark in MARKS[sheet.kind]]
    for marks in ways:
        lines = list(tally.lines)
        for row, mark in marks.items():
            counts = lines[row].counts
            lines[row] = replace(lines[row], counts=counts | {mark: counts[mark] + missing})
        fuller = replace(tally, returned=tally.returned + missing, lines=tuple(lines))
        yield replace(vote, sheet_tally=fuller)


COMMANDS = ()
EVENTS = (VotersCutOff, RoomsUnreported)
