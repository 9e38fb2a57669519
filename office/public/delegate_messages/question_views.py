"""A delegate turns a message into a question form, now or once a session takes questions."""

from functools import partial

from starlette.responses import Response

from hub.errors import UserError
from hub.meeting.questioning.questions import AskInWriting
from hub.meeting.sitting.schedule import Timing
from hub.meeting.state.meeting import Meeting
from hub.web.requests import PageRequest
from office.kit.acts import run_idempotent
from office.kit.changes import Change, change
from office.kit.rendering import render
from office.public.delegate_messages import access, operations, queries
from office.public.delegate_messages.forms import PlanForm, QuestionForm
from office.public.delegate_messages.rules import CAN_BE_TAKEN_UP, OWN_PATH, State, StepKind
from office.public.delegate_messages.tables import ReceivedMessage
from office.public.submissions.store import unseal
from office.sessions.session.access import SessionContext, get_session_by_number, run_commands


def receiving_session(request: PageRequest) -> SessionContext | None:
    """Return the council's running or next session, once it lists who can be questioned."""
    schedule = request.site.sessions.schedule()
    number = schedule.council
    if number is None or schedule.timing[number] > Timing.UPCOMING:
        return None
    meeting = request.site.council_session()
    if not _respondents(meeting, request.session.person):
        return None
    return SessionContext(number, meeting, request.user.roles_in(number))


def question(request: PageRequest) -> Response:
    session, refusal = receiving_session(request), None
    message = access.get_own(request.db, request)
    proposed = None if request.form else _proposed(request, message)
    if not request.form and message.state not in CAN_BE_TAKEN_UP:  # reached with the back key
        return request.redirect(f"{OWN_PATH}/{message.id}")
    form_class = QuestionForm if session else PlanForm
    form = form_class(request.user.language, request.form or None, proposed)
    if session and isinstance(form, QuestionForm):
        form.to.choices = _respondents(session.meeting, request.session.person)
    form.mask(partial(operations.without_sender, access.seal_of(request), message))
    if request.form and form.accepted():
        try:
            typed = form.data
            _take_up(request, message, session, typed.get("to"), typed["topic"], typed["text"])
            return request.redirect(f"{OWN_PATH}/{message.id}?saved")
        except UserError as error:
            refusal = error
    return render(
        request,
        "delegate_messages/question.html",
        form=form,
        refusal=refusal,
        message=access.open_message(request, message),
        receiving=session,
    )


def _take_up(
    request: PageRequest,
    message: ReceivedMessage,
    session: SessionContext | None,
    to: str | None,
    topic: str,
    text: str,
) -> None:
    """Save the question as a draft, and hand it to the session if a respondent was chosen.

    The draft comes first, so that nothing is lost if the session refuses the form.
    """

    def plan(tx: Change) -> bool:
        current = access.get_own(tx.connection, request)
        operations.plan_question(tx, request.site.auth.settings, current, topic, text)
        return True

    run_idempotent(request, plan)
    if session and to and message.state != State.QUESTION:
        form = _hand_in(request, session.number, AskInWriting(to=to, topic=topic, text=text))
        with change(request.site.office, request.acting_user, request.now) as tx:
            current = access.get_own(tx.connection, request)
            if current.question != form:  # else a double click has recorded it
                operations.record_question(tx, current, session.number, form)


def _hand_in(request: PageRequest, number: int, command: AskInWriting) -> str:
    """Hand a question form to the session and return its id. An identical earlier one is reused."""
    try:
        run_commands(request, get_session_by_number(request, number), command)
    except UserError as error:
        if error.reason != "question_sent_already":
            raise
    forms = get_session_by_number(request, number).meeting.questioning.questions.values()
    wanted = (request.session.person, command.to, command.text.split())
    same = [form.id for form in forms if (form.person, form.to, form.text.split()) == wanted]
    if not same:
        raise UserError("doors.form_expired")  # its id was used for other words
    return same[-1]


def _proposed(request: PageRequest, message: ReceivedMessage) -> dict[str, str]:
    """Return the form's initial values: the saved draft, or the message with its sender masked."""
    seal = access.seal_of(request)
    steps = queries.steps_of(request.db, message.id)
    if message.state == State.PLANNED:
        draft = unseal(seal, [step for step in steps if step.kind == StepKind.PLANNED][-1].words)
        return {"text": draft.text, **draft.details}
    return {"text": operations.without_sender(seal, message, unseal(seal, message.content).text)}


def _respondents(meeting: Meeting, asker: str) -> dict[str, str]:
    """Return the name and post of each office holder whom this delegate can question, by person."""
    holders = meeting.questioning.office_holders.values()
    posts = {holder.person: holder.in_one or f"{holder.office} {holder.body}" for holder in holders}
    return {
        key: f"{meeting.people[key].name}, {post}" for key, post in posts.items() if key != asker
    }
