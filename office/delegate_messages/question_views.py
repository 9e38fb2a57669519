"""A delegate turns a message into a question form, now or once a session takes questions."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from hub.errors import UserError
from hub.meeting.questioning.questions import AskInWriting
from hub.meeting.sitting.schedule import Timing
from office.delegate_messages import access, operations, queries
from office.delegate_messages.forms import PlanForm, QuestionForm
from office.delegate_messages.rules import CAN_BE_TAKEN_UP, OWN_PATH, State, StepKind
from office.kit.acts import run_idempotent
from office.kit.changes import change
from office.kit.rendering import render
from office.session.access import SessionContext, get_session_by_number, run_commands
from office.submissions.store import unseal

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.meeting.state.meeting import Meeting
    from hub.web.requests import PageRequest
    from office.kit.changes import Change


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
    with request.site.office.connect() as connection:
        row = access.get_own(connection, request)
        proposed = None if request.form else _proposed(connection, request, row)
    if not request.form and row.state not in CAN_BE_TAKEN_UP:  # reached with the back key
        return request.redirect(f"{OWN_PATH}/{row.id}")
    kind = QuestionForm if session else PlanForm
    form = kind(request.user.language, request.form or None, proposed)
    if session and isinstance(form, QuestionForm):
        form.to.choices = _respondents(session.meeting, request.session.person)
    if request.form and form.accepted():
        try:
            _take_up(request, row, session, form.data)
            return request.redirect(f"{OWN_PATH}/{row.id}?saved")
        except UserError as error:
            refusal = error
    return render(
        request,
        "delegate_messages/question.html",
        form=form,
        refusal=refusal,
        message=access.opened(request, row),
        receiving=session,
    )


def _take_up(
    request: PageRequest, row: Row[Any], session: SessionContext | None, data: dict[str, Any]
) -> None:
    """Keep the draft first, so that nothing is lost if the session refuses the form."""
    seal = access.seal_of(request)
    topic, text = (operations.without_sender(seal, row, data[name]) for name in ("topic", "text"))

    def plan(tx: Change) -> bool:
        current = access.get_own(tx.connection, request)
        operations.plan_question(tx, request.site.auth.settings, current, topic, text)
        return True

    run_idempotent(request, plan)
    if session and data["to"] and row.state != State.QUESTION:
        form = _hand_in(
            request, session.number, AskInWriting(to=data["to"], topic=topic, text=text)
        )
        with change(request.site.office, request.acting_user, request.now) as tx:
            current = access.get_own(tx.connection, request)
            if current.question != form:  # else a double click has recorded it
                operations.record_question(tx, current, session.number, form)


def _hand_in(request: PageRequest, number: int, command: AskInWriting) -> str:
    """Return the id of the question form. One that was handed in before is used again."""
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


def _proposed(connection: Connection, request: PageRequest, row: Row[Any]) -> dict[str, str]:
    seal = access.seal_of(request)
    steps = queries.steps_of(connection, row.id)
    if row.state == State.PLANNED:
        draft = unseal(seal, [step for step in steps if step.kind == StepKind.PLANNED][-1].words)
        return {"text": draft.text, **draft.details}
    return {"text": operations.without_sender(seal, row, unseal(seal, row.content).text)}


def _respondents(meeting: Meeting, asker: str) -> dict[str, str]:
    holders = meeting.questioning.office_holders.values()
    posts = {it.person: it.in_one or f"{it.office} {it.body}" for it in holders}
    return {
        key: f"{meeting.people[key].name}, {post}" for key, post in posts.items() if key != asker
    }
