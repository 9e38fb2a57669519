"""The kinds and states of the inbox's items, and where a clerk may send each."""

from enum import StrEnum, auto

PATH = "/office/inbox"
MAX_WAITING = 5000


class Kind(StrEnum):
    PETITION = auto()
    COMPLAINT = auto()
    DENUNCIATION = auto()
    GENERAL = auto()  # the citizen was not sure, or wrote to a delegate


class State(StrEnum):
    WAITING = auto()
    ENTERED = auto()  # in the petitions, the letters or the reports
    DELIVERED = auto()  # to a delegate
    REPLIED = auto()
    DECLINED = auto()
    WITHDRAWN = auto()  # erased at the sender's request before it was entered


class Way(StrEnum):
    PETITION = auto()
    LETTER = auto()
    REPORT = auto()
    DELEGATE = auto()
    REPLY = auto()
    DECLINE = auto()


class TrackName(StrEnum):
    PETITION = auto()
    COMPLAINT = auto()  # denunciations too, so that a receipt does not tell which it is
    GENERAL = auto()
    REPORT = auto()


TRACK_OF = {
    Kind.PETITION: TrackName.PETITION,
    Kind.COMPLAINT: TrackName.COMPLAINT,
    Kind.DENUNCIATION: TrackName.COMPLAINT,
    Kind.GENERAL: TrackName.GENERAL,
}
USUAL_WAY = {Kind.PETITION: Way.PETITION, Kind.COMPLAINT: Way.LETTER, Kind.DENUNCIATION: Way.LETTER}
MODULE_OF = {Way.PETITION: "petitions", Way.LETTER: "letters", Way.REPORT: "feedback"}
CAN_REOPEN = (State.REPLIED, State.DECLINED)


def ways_for(*, protected: bool, permitted: bool) -> tuple[Way, ...]:
    """Return the ways out of the inbox for an item.

    A protected one goes only to the letters. Only a clerk with the permit, who can read it, may
    also answer or decline it.
    """
    if not protected:
        return tuple(Way)
    return (Way.LETTER, Way.REPLY, Way.DECLINE) if permitted else (Way.LETTER,)
