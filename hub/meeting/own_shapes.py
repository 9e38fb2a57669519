"""The shape of the `own` part, which each person receives separately."""

from hub.meeting.people import Role
from hub.meeting.questioning.question_shapes import MyQuestionShape
from hub.meeting.shape import Shape
from hub.meeting.shapes import AttendanceShape, NoticeShape
from hub.meeting.speaking.speech_shapes import MyRequestShape
from hub.meeting.votes.vote_shapes import BallotShape, PastBallotShape, RoomHandsShape, TextShape


class OwnPart(Shape, frozen=True):
    """Part `own`: what concerns the person in front of this screen.

    `may_vote` says that they are a delegate in office, `entitled` that a ballot of theirs counts in
    the vote before them.
    `group_room` is where their group discusses, while it does. `admitted` is told to whoever takes
    part from afar with devices they send from: whether they were let in. `hands` is what whoever
    looks after a remote room has reported of it. `past` is their ballots in votes that are over.
    Whoever `watches` may receive sound and picture and sends none; afar, they knock with `capture`.
    In a show of hands, `hand_on_device` asks for a ballot, `hands_due` for so many of a room.
    `sent_out` is why they wait at the door again; empty if that was said in a closed sitting.
    Neither is added while `hands_settled`: the desk has entered the sums of all places itself.
    `texts` are the vote's restricted texts that this person may read.
    `ballot_lost` says that the journal lost a ballot of theirs after it was acknowledged.
    `credential` is the label of the one enrolled for their next verifiable ballot.
    `for_chair` names the chair's commands that a body's secretary may send as well.
    Whoever `questions_as_guest` is a delegate of the council in its Standing Committee's meeting.
    """

    person: str
    name: str
    roles: tuple[Role, ...]
    room: str
    may_vote: bool
    entitled: bool
    notices: dict[str, NoticeShape]
    notices_order: tuple[str, ...]
    attendance: AttendanceShape | None = None
    request: MyRequestShape | None = None
    ballot: BallotShape | None = None
    ballot_lost: bool | None = None
    ready: int | None = None
    speaking: bool | None = None
    can_write: str | None = None
    questions: dict[str, MyQuestionShape] | None = None
    group_room: str | None = None
    admitted: bool | None = None
    hands: RoomHandsShape | None = None
    past: dict[str, PastBallotShape] | None = None
    watches: bool | None = None
    hand_on_device: bool | None = None
    hands_due: int | None = None
    sent_out: str | None = None
    hands_settled: bool | None = None
    texts: tuple[TextShape, ...] | None = None
    credential: str | None = None
    for_chair: tuple[str, ...] | None = None
    questions_as_guest: bool | None = None
