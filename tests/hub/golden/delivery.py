"""A golden journal of a delivered question: `python -m tests.hub.golden.delivery`, once."""

from hub.meeting.questioning.written_answers import DeferAnswer, DeliverQuestion
from tests.hub.golden.journals import keep
from tests.hub.golden.questioning import Written
from tests.hub.meeting.askings import asks, question, questioning, questioning_plan
from tests.hub.meeting.sentences import CHAIR, CLERK

NAME = "v14-delivery"

if __name__ == "__main__":
    council = Written(questioning_plan())
    asked = question(asks(questioning("A5", sitting=council), "A5"), "A5").id
    council.ask(CHAIR, DeferAnswer(question=asked))
    council.after(2 * 86400).ask(CLERK, DeliverQuestion(question=asked, day="2026-12-02"))
    keep(NAME, council.chain.rows)
