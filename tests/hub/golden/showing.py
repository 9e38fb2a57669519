"""A golden journal of promises that the chair shows: `python -m tests.hub.golden.showing`, once."""

from hub.meeting.questioning.promises import CapturePromise
from hub.meeting.questioning.showing import ShowPromise
from tests.hub.golden.journals import keep
from tests.hub.golden.questioning import Written
from tests.hub.meeting.askings import answer, answering, asks, questioning, questioning_plan
from tests.hub.meeting.sentences import CHAIR, SECRETARY

NAME = "v17-showing"

if __name__ == "__main__":
    sitting = Written(questioning_plan())
    key = answer(answering(asks(questioning("A5", sitting=sitting), "A5"), "A5")).id
    for text in ("Xong trước mùa lũ", "Bố trí đủ vốn"):
        sitting.given((SECRETARY, CapturePromise(answer=key, text=text, due="2027-06-30")))
    first, second = sitting.meeting.questioning.promises
    sitting.given((CHAIR, ShowPromise(promise=first)), (CHAIR, ShowPromise(promise=second)))
    sitting.given((CHAIR, ShowPromise(promise=second, shown=False)))
    keep(NAME, sitting.chain.rows)
