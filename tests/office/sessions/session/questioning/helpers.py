"""What `test_views.py` shares with other tests."""

from hub.meeting.agenda.agenda import StartItem
from hub.meeting.base import Command
from hub.meeting.questioning.office_holders import ListOfficeHolder
from hub.meeting.questioning.oral_answers import GiveAnswer
from hub.meeting.questioning.promises import CapturePromise
from hub.meeting.questioning.question_groups import AdoptGroups, ProposeGroup
from hub.meeting.questioning.questions import AskInWriting, SortQuestion
from hub.meeting.questioning.written_answers import DeferAnswer
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.speaking.floor import EndSpeech
from hub.meeting.state.meeting import Meeting
from tests.hub.meeting.askings import FARMING, FINANCE, QUESTIONING
from tests.hub.meeting.sentences import CHAIR, CLERK, SECRETARY
from tests.hub.served import Told

WORDS = "Bao giờ làm xong kè sông?"
PROMISED = "Hoàn thành kè sông trước mùa lũ năm 2027"


def prepared() -> list[tuple[str, Told]]:
    """Return a session in which somebody can be questioned, and a form was handed in."""
    return [
        (CLERK, ListOfficeHolder(person=FARMING, office="Giám đốc", body="Sở Nông nghiệp")),
        (CLERK, ListOfficeHolder(person=FINANCE, office="Giám đốc", body="Sở Tài chính")),
        (CLERK, ProposeGroup(title="Sạt lở", respondents=(FARMING,), item=QUESTIONING)),
        ("A5", AskInWriting(to=FARMING, topic="Kè sông", text=WORDS)),
        (CHAIR, OpenSitting(sitting="B1")),
    ]


def answered() -> list[tuple[str, Told]]:
    """Return a sitting in which the form was answered, with a promise, and the rest is owed."""

    def sort(meeting: Meeting) -> Command:
        return SortQuestion(question=key(meeting), group=next(iter(meeting.questioning.groups)))

    def promise(meeting: Meeting) -> Command:
        speech = meeting.rooms["hall"].speech
        return CapturePromise(answer=speech.request if speech else "", text=PROMISED)

    def end(meeting: Meeting) -> Command:
        speech = meeting.rooms["hall"].speech
        return EndSpeech(speech=speech.id if speech else "")

    return [
        *prepared(),
        (CHAIR, lambda meeting: AdoptGroups(groups=tuple(meeting.questioning.groups),
                                            decision="Biểu quyết")),
        (CLERK, sort),
        (CHAIR, StartItem(item=QUESTIONING)),
        (CHAIR, lambda meeting: GiveAnswer(question=key(meeting))),
        (SECRETARY, promise),
        (CHAIR, end),
        (CHAIR, lambda meeting: DeferAnswer(question=key(meeting))),
    ]  # fmt: skip


def key(meeting: Meeting) -> str:
    return next(iter(meeting.questioning.questions))
