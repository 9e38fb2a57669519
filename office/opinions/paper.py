"""A form's result as a sheet. It leaves the office, so it does not name who gave no answer."""

from functools import partial

from msgspec.structs import replace

from hub.catalogue import text
from hub.meeting.state.meeting import Meeting
from office.opinions.records import deadline_told
from office.opinions.rules import Inquiry, Result
from office.session.paper.blocks import Block, Grid, Sheet, Text
from office.session.paper.sheets import Asked, blank


def result_sheet(
    inquiry: Inquiry, result: Result, meeting: Meeting, language: str, now: int
) -> Sheet:
    say = partial(text, language)
    figures = say("opinions.answered", count=len(result.given), total=len(inquiry.roster))
    deadline = say("opinions.deadline", deadline=deadline_told(language, inquiry.deadline))
    return replace(
        blank("results", Asked(meeting=meeting, language=language, now=now, digest="")),
        session="",
        title=say("opinions.paper_title"),
        subtitle=inquiry.question,
        blocks=(Text(f"{figures}. {deadline}."), *_tables(inquiry, result, language)),
        foot=say("opinions.no_vote"),
    )


def _tables(inquiry: Inquiry, result: Result, language: str) -> list[Block]:
    def heads(*names: str) -> tuple[str, ...]:
        return tuple(text(language, f"opinions.head_{name}") for name in names)

    proposed = {True: text(language, "opinions.head_proposed"), False: ""}
    shares = tuple((it.option, str(it.people), proposed[it.proposed]) for it in result.shares)
    named = tuple(
        (who.label, "\n".join(inquiry.options[place] for place in answer.chosen), answer.remark)
        for who, answer in result.given
    )
    counts = Grid(heads("option", "people", "note"), (105, 25, 35), shares)
    tied = Text(text(language, "opinions.tied"))
    every = Grid(heads("who", "option", "remark"), (45, 60, 60), named)
    return [*([counts] if shares else []), *([tied] if result.tied else []), every]
