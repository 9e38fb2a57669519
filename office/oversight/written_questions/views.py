"""The Office's list, and a question's page for the Office and for the delegate who asked."""

from datetime import date
from functools import partial

from sqlalchemy import Connection
from sqlalchemy.exc import SQLAlchemyError
from starlette.responses import Response

from hub.errors import NotFound, UserError
from hub.meeting.questioning.written_answers import ReceiveAnswer
from hub.meeting.sitting.schedule import Timing
from hub.web.rendering import may_see
from hub.web.requests import PageRequest
from office.casework.tasks.requests import load_requests
from office.kit.acts import is_resubmission, run_idempotent
from office.kit.changes import Change
from office.kit.files.evidence import StoredFiles, send_attachment
from office.kit.forms.views import render_form, save_form
from office.kit.lists.sieve import Sieve, SievedRow
from office.kit.rendering import render
from office.kit.shortcuts import or_404
from office.oversight.written_questions import agenda, operations, queries, steps
from office.oversight.written_questions.forms import DatedForm, QuestionForm
from office.oversight.written_questions.recipients import Recipient, Recipients
from office.oversight.written_questions.rules import OWN_PATH, PATH, Question, Stage, open_steps
from office.papers.paperwork.store import last_editions
from office.sessions.session.access import FORM_TIMEOUT, SessionContext, get_session, run_commands

_TAB_OF = {
    Stage.SUBMITTED: "written_questions.stage_submitted",
    **dict.fromkeys((Stage.OWED, Stage.UNANSWERED), "written_questions.stage_owed"),
    Stage.ANSWERED: "written_questions.stage_answered",
    **dict.fromkeys((Stage.OBJECTED, Stage.REFERRED), "written_questions.tab_objected"),
    **dict.fromkeys((Stage.CLOSED, Stage.WITHDRAWN), "written_questions.stage_closed"),
}
TABS = tuple(dict.fromkeys(_TAB_OF.values()))


def _is_delegate_page(request: PageRequest) -> bool:
    return request.user.path.startswith(OWN_PATH)


def _get_question(connection: Connection, request: PageRequest) -> Question:
    """Return the question that the URL names. A delegate must have asked it or taken it over."""
    question = or_404(queries.load(connection, request, request.path["key"]))
    recipient = Recipients(connection, request.today).of(question)
    if _is_delegate_page(request) and request.session.person not in (
        question.person,
        recipient.person,
    ):
        raise NotFound
    return question


def _steps(request: PageRequest, question: Question, recipient: Recipient) -> list[str]:
    """Return the steps that the user may take. Whoever took a question over only reads it."""
    if _is_delegate_page(request):
        is_asker = question.person == request.session.person
        return open_steps(question, request.today, by_office=False) if is_asker else []
    if not queries.keeps(request):
        return []
    needs_recipient = recipient.asker_left and question.is_open(request.today)
    offered = open_steps(question, request.today, by_office=True)
    return [*offered, "recipient"] if needs_recipient else offered


def index(request: PageRequest) -> Response:
    every = queries.find(request.db, queries.visible(request))
    sieve = Sieve(request, (_list_row(question, request.today) for question in every), TABS)
    listed = sieve.items
    owed = load_requests(request.db, [question.request_key for question in listed])
    recipients = Recipients(request.db, request.today)
    return render(
        request,
        "written_questions/list.html",
        questions=listed,
        owed=owed,
        recipients=recipients,
        sieve=sieve,
        sessions=_questioning_pages(request),
        keeps=queries.keeps(request),
        today=request.today,
    )


def _list_row(question: Question, today: date) -> SievedRow[Question]:
    texts = question.code, question.topic, question.text, question.asker, question.respondent
    return SievedRow(question, texts, _TAB_OF.get(question.stage_on(today), ""), question.body)


def _questioning_pages(request: PageRequest) -> dict[str, str]:
    """Return the names of the unclosed meetings and the last session, by their questioning page."""
    schedule = request.site.sessions.schedule()
    last = schedule.last_opened(schedule.plenary)
    names = {
        f"/office/sessions/{number}/questioning": schedule.names[number]
        for number in schedule.latest_first
        if number == last or schedule.timing[number] is not Timing.CLOSED
    }
    return {path: name for path, name in names.items() if may_see(request.site, request.user, path)}


def new(request: PageRequest) -> Response:
    is_delegate, refusal = _is_delegate_page(request), None
    build = partial(steps.question_form, request=request, question=None, by_office=not is_delegate)
    try:
        if id := save_form(request, build, lambda tx, form: steps.submit(tx, request, form)):
            return request.redirect(f"{OWN_PATH if is_delegate else PATH}/{id}")
    except UserError as error:
        refusal = error
    form = build(request.db)
    values = {"own": is_delegate, "question": None, "step": "send", "refusal": refusal}
    return render_form(request, form, "written_questions/question.html", **values)


def detail(
    request: PageRequest, form: DatedForm | None = None, refusal: UserError | None = None
) -> Response:
    question = _get_question(request.db, request)
    recipient = Recipients(request.db, request.today).of(question)
    subjects = [
        question.letter_subject,
        *(answer.ruling_subject for answer in question.answers),
    ]
    values = {
        "editions": last_editions(request.db, subjects),
        "owed": operations.current_request(request.db, question),
        "files": {answer.id: queries.files_of(request.db, answer) for answer in question.replies},
    }
    is_delegate = _is_delegate_page(request)
    keeps = not is_delegate and queries.keeps(request)
    meeting = question.session and request.site.sessions.meeting(question.session, FORM_TIMEOUT)
    page = {
        "own": is_delegate,
        "question": question,
        "path": question.own_path if is_delegate else question.path,
        "meeting_name": meeting.session.name if meeting else "",
        "in_journal": meeting and meeting.questioning.questions[question.journal_id].answer,
        "obsolete": agenda.obsolete_items_of(request, question) if keeps else [],
        "place": agenda.next_meetings(request, [question]).get(question.id),
        "steps": _steps(request, question, recipient),
        "recipient": recipient,
        "keeps": keeps,
        "step": request.path.get("step") if form is not None else "",
        "today": request.today,
        "refusal": refusal,
    }
    template = "written_questions/question.html"
    if form is None:
        return render(request, template, form=None, **values, **page)
    return render_form(request, form, template, **values, **page)


def take_step(request: PageRequest) -> Response:
    step, origin = request.path["step"], request.user.path.rpartition("/")[0]
    question = _get_question(request.db, request)
    if request.form and is_resubmission(request.db, request):
        return request.redirect(origin)
    recipient = Recipients(request.db, request.today).of(question)
    if step not in _steps(request, question, recipient):
        or_404(step in ("edit", *steps.FORMS) or None)
        moved_on = UserError("written_questions.moved_on")
        return detail(request, refusal=moved_on) if request.form else request.redirect(origin)
    form = steps.step_form(request, question, step, by_office=not _is_delegate_page(request))
    try:
        if request.form and form.accepted():
            _save(request, question, step, form)
            return request.redirect(origin)
    except UserError as error:
        return detail(request, form, error)
    return detail(request, form)


def _save(request: PageRequest, shown: Question, step: str, form: DatedForm) -> None:
    """Save a step, unless the question has changed since it was loaded."""
    files: StoredFiles = []
    if step == "answer":
        files, unfit = queries.FILES.keep_uploads(request, 0)
        if unfit:
            raise unfit
    if step == "answer" and shown.session and not shown.answers:
        _note_received(request, shown.session, shown.journal_id, form)
        shown = _get_question(request.db, request)

    def work(tx: Change) -> bool:
        if _get_question(tx.connection, request) != shown:
            raise UserError("written_questions.moved_on")
        if isinstance(form, QuestionForm):
            steps.save_edit(tx, shown, form)
        else:
            steps.save_step(tx, shown, step, dict(form.data), request.today, files)
        return True

    run_idempotent(request, work)


def _note_received(request: PageRequest, session: int, question: str, form: DatedForm) -> None:
    """Record in a meeting's journal that the answer has come, since the deadline is kept there."""
    roles = request.user.roles_in(session)
    if not roles & ReceiveAnswer.allowed:
        raise UserError("doors.not_allowed")
    context = SessionContext(session, request.site.sessions.meeting(session, FORM_TIMEOUT), roles)
    day, notation = str(form["day"].data), form["notation"].data
    run_commands(request, context, ReceiveAnswer(question=question, day=day, document=notation))


def change_agenda(request: PageRequest) -> Response:
    question = _get_question(request.db, request)
    try:
        if "remove" in request.form:
            agenda.take_off_agenda(request, question)
        else:
            agenda.put_on_agenda(request, question)
    except UserError as error:
        return detail(request, refusal=error)
    return request.redirect(question.path)


def download_file(request: PageRequest) -> Response:
    answers = _get_question(request.db, request).replies
    rows = [row for answer in answers for row in queries.files_of(request.db, answer)]
    return send_attachment(request, rows)


def section(request: PageRequest, subject: str) -> dict[str, object] | None:
    """Return the values for the written questions on a meeting's questioning page, or None.

    They are those that the meeting left to be answered in writing, and those referred to it.
    """
    if not may_see(request.site, request.user, PATH):
        return None
    context = get_session(request)
    try:
        owed = list(queries.of_meeting(request.db, context.number, context.meeting))
        referred = agenda.referred_to(request, context.number)
    except SQLAlchemyError:  # pages needed in a sitting must work without the office database
        return None
    values = {"questions": owed, "referred": referred, "today": request.today}
    return values if owed or referred else None
