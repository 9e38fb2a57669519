"""An opinion form's result as a printed paper.

It leaves the office, so it does not name the delegates who gave no answer.
"""

from functools import partial

from msgspec.structs import replace

from hub.catalogue import text
from hub.meeting.state.meeting import Meeting
from office.decisions.opinions.queries import format_deadline
from office.decisions.opinions.rules import Inquiry, Result
from office.sessions.session.paper.sheets import PrintRequest, blank
from office.text.official.document import Block, Paragraph, Printout, Table


def result_sheet(
    inquiry: Inquiry, result: Result, meeting: Meeting, language: str, now: int
) -> Printout:
    """Return the unsigned paper with the counts and each delegate's answer."""
    t = partial(text, language)
    figures = t("opinions.answered", count=len(result.given), total=len(inquiry.roster))
    deadline = t("opinions.deadline", deadline=format_deadline(language, inquiry.deadline))
    return replace(
        blank("results", PrintRequest(meeting=meeting, language=language, now=now, digest="")),
        reference="",
        kind=t("opinions.paper_title"),
        title=inquiry.question,
        blocks=(Paragraph(f"{figures}. {deadline}."), *_tables(inquiry, result, language)),
        signers=(),
        footnote=t("opinions.no_vote"),
    )


def _tables(inquiry: Inquiry, result: Result, language: str) -> list[Block]:
    """Return the table of counts by option, a note on any tie, and the table of answers."""

    def heads(*names: str) -> tuple[str, ...]:
        return tuple(text(language, f"opinions.head_{name}") for name in names)

    proposed = {True: text(language, "opinions.head_proposed"), False: ""}
    shares = tuple(
        (share.option, str(share.people), proposed[share.proposed]) for share in result.shares
    )
    named = tuple(
        (who.label, "\n".join(inquiry.options[place] for place in answer.chosen), answer.remark)
        for who, answer in result.given
    )
    counts = Table(heads("option", "people", "note"), shares, (105, 25, 35))
    tied = Paragraph(text(language, "opinions.tied"))
    answers = Table(heads("who", "option", "remark"), named, (45, 60, 60))
    return [*([counts] if shares else []), *([tied] if result.tied else []), answers]
