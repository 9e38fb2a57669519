"""What `test_question_export.py` shares with other tests."""

from hub.meeting.questioning.promises import CapturePromise
from hub.meeting.questioning.questions import AskInWriting
from hub.meeting.questioning.written_answers import DeferAnswer
from hub.meeting.sitting.closed import DecidePrivacy
from hub.record.chronicle import Chronicle
from hub.record.proof import VerifiedSession, verify_journal
from tests.hub.golden.questioning import Written
from tests.hub.meeting.askings import (
    FINANCE,
    answer,
    answering,
    asks,
    ends,
    question,
    questioning,
    questioning_plan,
    register,
)
from tests.hub.meeting.sentences import CHAIR, SECRETARY

PROMISED, DRAFTED = "=Hoàn thành kè trước mùa lũ", "Phiếu chưa được nêu tại phiên họp"


def held(*, private: bool = False) -> Written:
    """Return a sitting in which one question is answered, one is owed, and one only handed in."""
    sitting = Written(questioning_plan())
    questioning(sitting=sitting)
    if private:
        sitting.given((CHAIR, DecidePrivacy(sitting="B1", closed=True, reason="Bí mật")))
    sitting.given(register("A5", topic="Kè sông"), register("A6", topic="Đê biển"))
    sitting.given(("A7", AskInWriting(to=FINANCE, topic="Vốn", text=DRAFTED)))
    answering(asks(sitting, "A5"), "A5").after(20)
    key = answer(sitting).id
    sitting.given((SECRETARY, CapturePromise(answer=key, text=PROMISED, due="2027-06-30")))
    ends(sitting)
    asks(sitting, "A6").given((CHAIR, DeferAnswer(question=question(sitting, "A6").id)))
    return sitting


def proven(sitting: Written) -> tuple[VerifiedSession, Chronicle]:
    chronicle = Chronicle()
    return verify_journal(sitting.chain.rows, {}, chronicle.see), chronicle
