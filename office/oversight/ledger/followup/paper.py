"""Writes the report as an official paper, which is always in Vietnamese.

The report tells a session what became of earlier promises, of owed written answers and of
supervisions' conclusions.
"""

from collections.abc import Iterator, Mapping
from datetime import date

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.kit.tabular.cells import format_value
from office.oversight.ledger.followup.queries import FollowUpReport
from office.oversight.ledger.rules import count_verdicts
from office.oversight.ledger.verdicts import describe, describe_task, session_names
from office.papers.registers.books import paper_mark
from office.text.official.document import (
    Block,
    Official,
    Paragraph,
    Signer,
    Style,
    Table,
    fact_paragraphs,
)
from office.text.official.files import place_of


def say(key: str, **values: object) -> str:
    return text("vi", f"followup.{key}", **values)


def build_paper(request: PageRequest, report: FollowUpReport, *, unheard: bool) -> Official:
    """Lay out the report.

    A question that was handed in but not asked in the hall shows its asker and topic only with
    `unheard`.
    """
    names = session_names(request)
    session = names.pop(report.session, "")  # rows name only other sessions than the title
    council = request.site.council()
    blocks: list[Block] = [Paragraph(say("as_of", day=format_value(request.today)))]
    parts = {
        "promises": _promises(report, names, request.today),
        "answers": _answers(report, names, request.today, unheard=unheard),
        "conclusions": _conclusions(report, request.today),
    }
    for name, part in parts.items():
        blocks.append(Paragraph(say(f"part_{name}"), Style.PART))
        blocks.extend(part if report.counts[name] else [Paragraph(say("none"))])
    return Official(
        kind=say("kind").upper(),
        title=say("subject_of", session=session) if session else say("subject"),
        council=council,
        place=place_of(council),
        blocks=tuple(blocks),
        signers=(Signer("chair", text("vi", "report.on_behalf"), ""),),
        recipients=tuple(say("recipients").splitlines()),
        mark=paper_mark(request),
        made_at=request.now,
    )


def full_title(paper: Official) -> str:
    return f"{say('kind')} {paper.title[0].lower()}{paper.title[1:]}"


def _table(column: str, rows: list[tuple[str, str, str, str]]) -> Table:
    """Build a numbered table. `column` names the heading of its main column."""
    heads = tuple(say(f"head_{name}") for name in ("number", "body", column, "due", "result"))
    numbered = tuple((str(number), *row) for number, row in enumerate(rows, 1))
    return Table(heads, numbered, (12, 32, 58, 26, 50))


def _source(content: str, session: str | None) -> str:
    return f"{content} ({session})" if session else content


def _promises(report: FollowUpReport, names: Mapping[int, str], today: date) -> Iterator[Block]:
    counts = count_verdicts(judged.judgement for judged in report.promises)
    yield from fact_paragraphs(
        (text("vi", f"ledger.verdict_{verdict}"), str(count)) for verdict, count in counts.items()
    )
    rows = []
    for promise, tasks, judgement in report.promises:
        results = [describe(judgement, "vi")]
        results += (describe_task(task, today, "vi") for task in tasks)
        content = _source(promise.text, names.get(promise.session))
        rows.append((promise.body, content, format_value(promise.due), ". ".join(results)))
    yield _table("promise", rows)


def _answers(
    report: FollowUpReport, names: Mapping[int, str], today: date, *, unheard: bool
) -> Iterator[Block]:
    rows = []
    for row in report.answers:
        question = (
            f"{row.asker}: {row.topic or row.text}" if row.heard or unheard else say("unheard")
        )
        assert row.owed_by is not None  # only owed answers are reported
        late = (today - row.owed_by).days
        result = text("vi", "ledger.late", count=late) if late > 0 else say("in_time")
        content = _source(question.removesuffix(": "), names.get(row.session))
        rows.append((row.respondent, content, format_value(row.owed_by), result))
    yield _table("question", rows)


def _conclusions(report: FollowUpReport, today: date) -> Iterator[Block]:
    for number, (row, resolution, tasks) in enumerate(report.conclusions, 1):
        key = "conclusion" if row.day else "conclusion_annulled"
        heading = say(key, number=row.notation, day=format_value(row.day), title=row.title)
        yield Paragraph(f"{number}. {heading}", Style.HEADING)
        if resolution and resolution.notation:
            yield Paragraph(f"{text('vi', 'supervision.resolution')}: {resolution.notation}.")
        rows = []
        for task in tasks:
            result = describe_task(task, today, "vi").removeprefix(f"{task.body}: ")
            if task.done:
                result += ", " + text("vi", "ledger.reason_done", day=format_value(task.done))
            rows.append((task.body, task.title, format_value(task.first_due), result))
        yield _table("task", rows) if rows else Paragraph(text("vi", "ledger.no_task") + ".")
