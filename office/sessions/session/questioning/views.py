"""The pages of questioning: preparing it, following it up, and its report on paper."""

from functools import partial

from sqlalchemy.exc import SQLAlchemyError
from starlette.responses import Response

from db.engine import write
from hub.auth.audit import AuditAction, record_audit
from hub.errors import NotFound, UserError
from hub.meeting.base import Command
from hub.meeting.kinds import ItemKind, ItemStage
from hub.meeting.public_record import public_record
from hub.meeting.questioning.office_holders import ListOfficeHolder
from hub.meeting.questioning.question_groups import AdoptGroups, ProposeGroup
from hub.meeting.questioning.question_report import report
from hub.meeting.questioning.question_stages import known_question
from hub.meeting.questioning.questions import SortQuestion
from hub.meeting.questioning.written_answers import SETTLED, ReceiveAnswer
from hub.meeting.rules.day_count import day_of, read_day
from hub.meeting.sitting.names import sort_key
from hub.meeting.sitting.namesakes import told_apart
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.question_state import GroupStage, InWriting, OfficeHolder, QuestionStage
from hub.meeting.votes.effective_results import results_of
from hub.web.requests import PageRequest
from office.council.deadlines.calculator import load_deadlines
from office.kit.doubles import ask_if_listed, wording
from office.kit.hooks import Slot
from office.kit.registry import implementations_of, load_sections
from office.kit.rendering import render
from office.sessions.session.access import (
    SessionContext,
    get_session,
    require_unchanged,
    run_commands,
)
from office.sessions.session.membership.following import refuse_former_holder
from office.sessions.session.paper.sheets import PrintRequest
from office.sessions.session.paper.views import includes_closed, render_printout, send_pdf
from office.sessions.session.questioning.paper import (
    FIGURES,
    KEY,
    form_day,
    name_of,
    paper,
    result,
    who,
)
from office.sessions.session.questioning.promise_results import PROMISE_RESULTS, PromiseResults
from office.sessions.session.questioning.rules import parse_command
from office.text.official.document import Printout

FIELDS = 60


def index(request: PageRequest) -> Response:
    return _front(request, get_session(request))


def change(request: PageRequest) -> Response:
    context = get_session(request)
    action = request.path["act"]
    try:
        command = parse_command(action, request.form, request.form_lists)
        _check_against_saved(request, context, command)
        run_commands(request, context, command)
    except UserError as error:
        if isinstance(error, NotFound):
            raise
        return _front(request, context, error, action)
    return request.redirect(f"{context.path}/questioning?saved#{action}")


def _check_against_saved(request: PageRequest, context: SessionContext, command: Command) -> None:
    """Check a command against what is stored.

    A group with a listed title needs confirmation. A respondent who has left their post is refused,
    and so is sorting a question that a colleague has sorted meanwhile.
    """
    questioning = context.meeting.questioning
    if isinstance(command, ProposeGroup):
        groups = (
            saved for saved in questioning.groups.values() if saved.stage is not GroupStage.DROPPED
        )
        titles = {wording(group.title) for group in groups}
        ask_if_listed(command.title, wording(command.title) in titles)
    elif isinstance(command, ListOfficeHolder):
        holder = OfficeHolder(person=command.person, office=command.office, body=command.body)
        refuse_former_holder(request.site, context.number, holder)
    elif isinstance(command, SortQuestion) and "seen" in request.form:
        require_unchanged(request, known_question(context.meeting, command.question).group or "")


def show_report(request: PageRequest) -> Response:
    context = get_session(request)
    printout = _build_report(request, context)
    place = f"{context.path}/questioning"
    return render_printout(
        request, context, printout, page="questioning", place=f"{place}/report", overview=place
    )


def pdf(request: PageRequest) -> Response:
    return send_pdf(request, _build_report(request, get_session(request)))


def _report_context(request: PageRequest, context: SessionContext) -> PrintRequest:
    digest = request.site.sessions.head(context.number)
    now = request.site.sessions.hour(context.number)
    return PrintRequest(
        meeting=context.meeting,
        language=request.user.language,
        now=now,
        digest=digest,
        with_closed=includes_closed(request, context),
    )


def _promise_results(request: PageRequest, context: SessionContext) -> PromiseResults:
    for hook in implementations_of(PROMISE_RESULTS):
        return hook(request, context.number)
    return PromiseResults()


def _build_report(request: PageRequest, context: SessionContext) -> Printout:
    """Return the report, and record its export in the audit log."""
    printout = paper(_report_context(request, context), _promise_results(request, context))
    with write(request.site.auth.engine) as connection:
        subject = f"session-{context.number}"
        record_audit(
            connection, AuditAction.EXPORTED, request.acting_user, subject, request.now, sheet=KEY
        )
    return printout


def _front(
    request: PageRequest,
    context: SessionContext,
    refusal: UserError | None = None,
    refused: str = "",
) -> Response:
    """Render the questioning page. `refused` is the action whose form caused `refusal`."""
    meeting, print_request = context.meeting, _report_context(request, context)
    people = sorted(told_apart(meeting).values(), key=lambda person: sort_key(person.name))
    return render(
        request,
        "questioning/front.html",
        held=context,
        page="questioning",
        refusal=refusal,
        refused=refused,
        timetable=load_sections(request, Slot.QUESTIONING, f"session:{context.number}"),
        preparation=load_sections(request, Slot.PREPARATION, f"session:{context.number}"),
        saved="saved" in request.query,
        form=request.form,
        report=report(meeting, day_of(print_request.now)),
        sections=load_sections(request, Slot.PROMISES, f"promise:{context.number}"),
        contest_by=_contest_days(request, meeting),
        figures=FIGURES,
        public=public_record(meeting).questioning,
        results=_promise_results(request, context),
        people=[(person.id, person.name) for person in people],
        delegates=[(person.id, person.name) for person in people if person.mandate],
        name=lambda person: name_of(print_request, person),
        who=lambda person: who(print_request, person),
        result=lambda line: result(print_request, line),
        today=day_of(print_request.now).isoformat(),
        **_choices(meeting),
        **_rights(context),
    )


def _contest_days(request: PageRequest, meeting: Meeting) -> dict[str, str]:
    """Return the last day to contest each received answer, by question.

    It is empty if the office's database fails, because the page must still open.
    """
    received = {
        question.id: read_day(question.answer.received)
        for question in meeting.questioning.questions.values()
        if question.answer and question.answer.received
    }
    if not received:
        return {}
    try:
        deadlines = load_deadlines(request.db)
    except SQLAlchemyError:
        return {}
    return {id: str(deadlines.due("answer_contest", day).day) for id, day in received.items()}


def _choices(meeting: Meeting) -> dict[str, object]:
    items = (meeting.items[key] for key in meeting.agenda)
    issue_groups = [
        group for group in meeting.questioning.groups.values() if group.stage != GroupStage.DROPPED
    ]
    votes = (vote for vote in meeting.votes.values() if results_of(meeting).counts(vote.id))
    return {
        "holders": list(meeting.questioning.office_holders.values()),
        "groups": issue_groups,
        "proposed": [
            issue_group for issue_group in issue_groups if issue_group.stage is GroupStage.PROPOSED
        ],
        "items": [
            (item.id, item.title)
            for item in items
            if item.kind is ItemKind.QUESTIONING and item.stage is not ItemStage.DROPPED
        ],
        "votes": [(vote.id, vote.title) for vote in votes if vote.result and vote.result.passed],
        "form_day": partial(form_day, meeting),
        "hour": meeting.hours.of,
        "reasons": tuple(InWriting),
        "settled": SETTLED,
        "submitted": QuestionStage.SUBMITTED,
        "owed": QuestionStage.IN_WRITING,
    }


def _rights(context: SessionContext) -> dict[str, bool]:
    return {
        "may_adopt": bool(AdoptGroups.allowed & context.roles),
        "may_receive": bool(ReceiveAnswer.allowed & context.roles),
    }
