"""Builds the printed report on questioning: figures, questions, owed answers and promises."""

from msgspec.structs import replace

from hub.catalogue import text
from hub.meeting.questioning.question_report import Report, ReportedQuestion, report
from hub.meeting.rules.day_count import day_of
from hub.meeting.sitting.namesakes import told_apart
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.question_state import Promise, Question
from hub.web.rendering import format_timestamp
from office.kit.rendering import format_iso_date
from office.sessions.session.paper.closed_business import filtered_report
from office.sessions.session.paper.sheets import PrintRequest, blank
from office.sessions.session.questioning.promise_results import PromiseResults
from office.text.official.document import Block, Paragraph, Printout, Style, Table, fact_paragraphs

KEY = "questioning"
FIGURES = ("groups", "forms", "asked", "aloud", "received", "owed", "overdue", "promises")


def paper(print_request: PrintRequest, results: PromiseResults) -> Printout:
    def make(request: PrintRequest) -> Printout:
        questioning = report(request.meeting, day_of(request.now), whole=print_request.meeting)
        return replace(blank(KEY, request), blocks=_blocks(request, questioning, results))

    return filtered_report(make, print_request)


def _blocks(
    print_request: PrintRequest, questioning: Report, results: PromiseResults
) -> tuple[Block, ...]:
    return (
        *fact_paragraphs(
            (report_text(print_request, f"sum_{key}"), str(getattr(questioning.figures, key)))
            for key in FIGURES
        ),
        *fact_paragraphs(
            (text(print_request.language, key), str(count)) for key, count in results.counts.items()
        ),
        Paragraph(report_text(print_request, "questions"), Style.HEADING),
        _questions(print_request, questioning),
        Paragraph(report_text(print_request, "promises"), Style.HEADING),
        _promises(print_request, questioning, results),
    )


def report_text(print_request: PrintRequest, key: str, **values: object) -> str:
    return text(print_request.language, f"office.questioning_{key}", **values)


def _questions(print_request: PrintRequest, questioning: Report) -> Table:
    heads = tuple(
        report_text(print_request, f"head_{key}")
        for key in ("no", "asker", "to", "question", "result")
    )
    rows = tuple(
        _row(print_request, number, line) for number, line in enumerate(questioning.lines, 1)
    )
    return Table(heads, rows, (12, 36, 40, 56, 34))


def _row(print_request: PrintRequest, number: int, line: ReportedQuestion) -> tuple[str, ...]:
    question = line.question
    content = ". ".join(value for value in (question.topic, line.text) if value)
    group = print_request.meeting.questioning.groups.get(question.group or "")
    return (
        str(number),
        asker(print_request, question),
        who(print_request, question.to),
        content or (group.title if group else ""),
        result(print_request, line),
    )


def result(print_request: PrintRequest, line: ReportedQuestion) -> str:
    answer = line.question.answer
    due = format_iso_date(answer.due) if answer else ""
    content = text(print_request.language, f"words.question_stage.{line.stage}", due=due)
    if answer and answer.received:
        return f"{content}: {format_iso_date(answer.received)} {answer.document}".rstrip()
    return f"{content} ({report_text(print_request, 'overdue')})" if line.overdue else content


def _promises(print_request: PrintRequest, questioning: Report, results: PromiseResults) -> Table:
    heads = tuple(
        report_text(print_request, f"head_{key}")
        for key in ("no", "body", "promise", "due", "moment", "result")
    )
    rows = tuple(
        _promise_row(print_request, number, promise, results)
        for number, promise in enumerate(questioning.promises, 1)
    )
    return Table(heads, rows, (12, 30, 44, 25, 27, 40))


def _promise_row(
    print_request: PrintRequest, number: int, promise: Promise, results: PromiseResults
) -> tuple[str, ...]:
    now = promise.wording
    due = format_iso_date(now.due) if now.due else report_text(print_request, "no_due")
    outcome = report_text(print_request, "not_followed")
    if followed := results.by_id.get(promise.id):
        outcome = ". ".join((followed.verdict, *followed.tasks))
    who = f"{now.body} ({name_of(print_request, promise.person)})"
    content = format_timestamp(print_request.meeting.hours.of(promise.said_at))
    where = report_text(print_request, "where", at=content, number=promise.answer)
    return str(number), who, now.text, due, where, outcome


def asker(print_request: PrintRequest, question: Question) -> str:
    name = name_of(print_request, question.person)
    if not question.form:
        return name
    day = form_day(print_request.meeting, question)
    return f"{name} ({report_text(print_request, 'form_of', day=day)})"


def form_day(meeting: Meeting, question: Question) -> str:
    return format_iso_date(question.day or day_of(meeting.hours.of(question.asked_at)).isoformat())


def name_of(print_request: PrintRequest, person: str) -> str:
    known = told_apart(print_request.meeting).get(person)
    return known.name if known else person


def who(print_request: PrintRequest, person: str) -> str:
    holder = print_request.meeting.questioning.office_holders.get(person)
    name = name_of(print_request, person)
    if holder is None:
        return name
    post = holder.in_one or f"{holder.office} {holder.body}"
    return f"{name}, {post}"
