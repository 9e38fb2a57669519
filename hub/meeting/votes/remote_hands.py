"""In a show of hands everybody is counted in one place: the hall, a remote room, or their device.

Which one is fixed when the vote opens, so whoever moves meanwhile is not counted twice.
"""

from collections import Counter
from collections.abc import Iterable

from msgspec.structs import replace

from hub.meeting.base import Stamp
from hub.meeting.kinds import Choice
from hub.meeting.sitting.roll import is_remote, party_of
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Counted, Vote
from hub.meeting.votes.vote_shapes import HandsAfarShape, RoomHandsShape
from hub.meeting.votes.votes import frozen_of, with_vote

OWN_DEVICE = ""


def places_of(meeting: Meeting, roll: Iterable[str]) -> dict[str, str]:
    """Return who is afar, each with the room whose operator counts them, or `OWN_DEVICE`."""
    return {who: party_of(meeting, who).room for who in roll if is_remote(meeting, who)}


def counted_at(vote: Vote, place: str) -> tuple[str, ...]:
    """Return whose hands are counted in a place afar."""
    afar = vote.frozen.afar if vote.frozen else {}
    return tuple(who for who, where in afar.items() if where == place)


def on_device(vote: Vote | None, person: str) -> bool:
    """Say whether somebody raises their hand by pressing a choice."""
    return bool(vote and vote.frozen and vote.frozen.afar.get(person) == OWN_DEVICE)


def is_settled(vote: Vote) -> bool:
    """Say whether the desk has entered the sums of all places, so that nothing is added."""
    return vote.entry is not None and vote.entry.hall is None


def in_hall(vote: Vote) -> int:
    """Return how many hands there are to count in the hall."""
    frozen = frozen_of(vote)
    return frozen.present - len(frozen.afar)


def hands_of(choices: Iterable[Choice]) -> Counted:
    """Return choices as a count of hands."""
    counts = Counter(choices)
    return Counted(
        in_favour=counts[Choice.FOR], against=counts[Choice.AGAINST], abstain=counts[Choice.ABSTAIN]
    )


def at_home(vote: Vote) -> Counted:
    """Return what was pressed on own devices."""
    return hands_of(press.choice for press in vote.ballots.values())


def added(*counts: Counted) -> Counted:
    """Return the hands of several places together."""
    return Counted(
        in_favour=sum(count.in_favour for count in counts),
        against=sum(count.against for count in counts),
        abstain=sum(count.abstain for count in counts),
    )


def with_afar(vote: Vote, hall: Counted) -> Counted:
    """Return the hall's hands together with all that has come from afar."""
    return added(hall, at_home(vote), *vote.hands.values())


def added_anew(meeting: Meeting, name: str, stamp: Stamp) -> Meeting:
    """Return the meeting with late hands in the entry: a new one, as nobody has read its sums."""
    vote = meeting.votes[name]
    if vote.entry is None or vote.entry.hall is None:
        return meeting
    entry = replace(vote.entry, id=stamp.id, counted=with_afar(vote, vote.entry.hall))
    return with_vote(meeting, name, entry=entry)


def afar_shape(vote: Vote) -> HandsAfarShape | None:
    """Return where hands are to be counted and who is missing, for the desk."""
    if vote.frozen is None or not vote.frozen.afar:
        return None
    alone = counted_at(vote, OWN_DEVICE)
    return HandsAfarShape(
        settled=is_settled(vote),
        in_hall=in_hall(vote),
        rooms=dict(Counter(room for room in vote.frozen.afar.values() if room != OWN_DEVICE)),
        missing=tuple(who for who in alone if who not in vote.ballots),
        home=hands_shape(vote.id, at_home(vote)) if alone else None,
    )


def hands_shape(vote: str, counted: Counted) -> RoomHandsShape:
    """Return the hands counted in a remote room, as screens see them."""
    return RoomHandsShape(
        vote=vote,
        in_favour=counted.in_favour,
        against=counted.against,
        abstain=counted.abstain,
    )
