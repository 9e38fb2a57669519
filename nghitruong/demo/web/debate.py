"""Keep the demonstration's debate going for a visitor who arrives, with ordinary commands."""

from contextlib import suppress

from hub.errors import UserError
from hub.meeting.agenda.agenda import StartItem
from hub.meeting.agenda.next_items import next_item
from hub.meeting.base import HALL, SECOND
from hub.meeting.kinds import VoteStage
from hub.meeting.sitting.attendance import present_delegates
from hub.meeting.speaking.floor import GiveFloor, GiveFloorTo
from hub.meeting.speaking.registration import OpenRegistration
from hub.meeting.speaking.speakers import AskFor
from hub.meeting.state.meeting import Meeting
from hub.meeting.votes.left_behind import is_left_behind
from hub.meeting.votes.votes import UNDECIDED
from nghitruong.demo import cast
from nghitruong.demo.web.guided_vote import GuidedVote, current_vote, is_guided

LEAST_LEFT = 30 * SECOND  # a speech that ends sooner would greet the visitor with its alarm
FIRST_SPEAKER = 20  # the delegates before this place in the list are left to visitors


class Debate:
    """Steps in where the trial vote or the clock left off. Only a task ends a visitor's vote."""

    def __init__(self, guide: GuidedVote) -> None:
        self._guide = guide

    def resume(self, *, keep_remote_speaker: bool = False) -> None:
        """Have somebody in the hall speak, with a running clock and somebody in the hall next."""
        with suppress(UserError):  # such as a sitting that the visitor has closed
            self._guide.finish()
            if self._has_stalled(keep_remote_speaker=keep_remote_speaker):
                self._open_the_floor()
                self._call_from_the_hall()

    def call_remote_speaker(self) -> None:
        """Give the floor to the made-up delegate at home, after ending any vote."""
        with suppress(UserError):
            self._guide.finish_any()
            speech = self._guide.meeting.rooms[HALL].speech
            if not (speech and speech.person == cast.FIGURE_AT_HOME):
                self._open_the_floor()
                self._give_floor(cast.FIGURE_AT_HOME)

    def _is_voting(self) -> bool:
        vote = current_vote(self._guide.meeting)
        return vote is not None and vote.stage in UNDECIDED

    def _has_stalled(self, *, keep_remote_speaker: bool) -> bool:
        meeting = self._guide.meeting
        speech, vote = meeting.rooms[HALL].speech, current_vote(meeting)
        if self._is_voting() or (vote and vote.stage is VoteStage.PREPARED):
            return False
        if speech is None:
            return vote is not None and is_guided(vote) and not is_left_behind(meeting, vote)
        if speech.ends_at is not None:
            return speech.ends_at - self._guide.site.now() < LEAST_LEFT
        # The clock of a remote speaker stands while no display plays the voice.
        return speech.auto_paused and not keep_remote_speaker

    def _open_the_floor(self) -> None:
        """Clear the hall, leave an item that the trial vote has decided, and open registration."""
        self._guide.make_hall_ready()
        meeting = self._guide.meeting
        vote, following = current_vote(meeting), next_item(meeting, HALL)
        is_decided = vote is not None and vote.stage is VoteStage.DECLARED and vote.is_standalone
        if vote and is_decided and vote.item == meeting.rooms[HALL].item and following:
            self._guide.send(StartItem(item=following))
        if not self._guide.meeting.rooms[HALL].registration:
            self._guide.send(OpenRegistration())

    def _call_from_the_hall(self) -> None:
        speaker, follower, *_ = _yet_to_speak(self._guide.meeting)
        self._give_floor(speaker)
        if not self._guide.meeting.rooms[HALL].queue:  # or a remote delegate would ask first
            self._guide.send(AskFor(person=follower))

    def _give_floor(self, person: str) -> None:
        """Call somebody by their request, which is entered for them if they have none."""
        with suppress(UserError):  # they are waiting already, or have spoken too often
            self._guide.send(AskFor(person=person))
        meeting = self._guide.meeting
        waiting = (
            key for key in meeting.rooms[HALL].queue if meeting.requests[key].person == person
        )
        request = next(waiting, None)
        self._guide.send(GiveFloor(request=request) if request else GiveFloorTo(person=person))


def _yet_to_speak(meeting: Meeting) -> list[str]:
    """Return the delegates in the hall, those who have asked for the floor least often first."""
    present = list(present_delegates(meeting))[FIRST_SPEAKER:]
    asked = [request.person for request in meeting.requests.values()]
    in_hall = [person for person in present if meeting.people[person].room == HALL]
    if len(in_hall) < 2:
        raise UserError("people_needed")
    return sorted(in_hall, key=asked.count)
