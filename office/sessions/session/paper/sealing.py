"""The counting committee's record of sealing paper ballots (model regulations, Form 4)."""

from hub.catalogue import text
from hub.meeting.kinds import Form, VoteStage
from hub.meeting.sitting.namesakes import told_apart
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote
from office.kit.text import capfirst
from office.text.official.document import DOTS, Paragraph, Signer, fact_paragraphs

DIGITS = ("không", "một", "hai", "ba", "bốn", "năm", "sáu", "bảy", "tám", "chín")


def number_in_words(number: int) -> str:
    hundreds, rest = divmod(number, 100)
    tens, units = divmod(rest, 10)
    words = [DIGITS[hundreds], "trăm"] if hundreds else []
    if tens:
        words += ["mười"] if tens == 1 else [DIGITS[tens], "mươi"]
    elif hundreds and units:
        words.append("linh")
    if units == 5 and tens:
        words.append("lăm")
    elif units == 1 and tens > 1:
        words.append("mốt")
    elif units or not number:
        words.append(DIGITS[units])
    return " ".join(words)


def sealed_count(vote: Vote | None, *, counts: bool) -> int | None:
    """Return how many paper ballots came back, or None if that is unknown or may not be shown.

    Without `counts`, the figure is shown only once the result is declared.
    """
    if vote is None or vote.form is not Form.PAPER:
        return None
    if not counts and vote.stage is not VoteStage.DECLARED:
        return None
    counted = vote.sheet_tally or (vote.entry.counted if vote.entry else None)
    return counted.returned if counted else None


def sealing_record(
    meeting: Meeting, vote: Vote | None, question: str, language: str, *, counts: bool
) -> tuple[tuple[Paragraph, ...], Signer]:
    """Return the record's text and its signer. What is not known is left for a pen."""

    def say(key: str, **values: object) -> str:
        return text(language, f"paper.sealing_{key}", **values)

    people = told_apart(meeting)
    members = [people[id].name for id in vote.committee.members] if vote and vote.committee else []
    head, *others = members or [DOTS * 3] * 3
    committee = [(text(language, "ballots.record.head"), head)]
    committee += [(text(language, "ballots.record.member"), name) for name in others]
    count = sealed_count(vote, counts=counts)
    figures = (
        (say("total"), DOTS if count is None else str(count)),
        (say("in_words"), DOTS * 3 if count is None else capfirst(number_in_words(count))),
    )
    paragraphs = (
        Paragraph(say("opening", session=meeting.session.name)),
        *fact_paragraphs(committee),
        Paragraph(say("sealed", question=question)),
        *fact_paragraphs(figures),
        Paragraph(say("closing", venue=meeting.session.venue or DOTS * 2)),
    )
    return paragraphs, Signer("", text(language, "ballots.record.chief"), head if members else "")
