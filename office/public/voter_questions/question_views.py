"""The page on which the secretariat edits a question and decides on it."""

from datetime import timedelta

from sqlalchemy import Connection
from starlette.responses import Response

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.kit.acts import run_idempotent
from office.kit.changes import Change, Stale, version
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.kit.shortcuts import or_404
from office.public.delegate_messages.access import seal_of
from office.public.submissions.codes import current_code
from office.public.submissions.store import unseal
from office.public.voter_questions import operations, queries
from office.public.voter_questions.forms import NEEDS, DecisionForm
from office.public.voter_questions.queries import Group
from office.public.voter_questions.rules import WRITING_DAYS, State, queue_path
from office.public.voter_questions.tables import questions
from office.public.voter_questions.track import describe
from office.public.voter_questions.views import topics_of
from office.sessions.members.rules import roster_of
from office.sessions.session.access import SessionContext, get_session
from office.text.privacy.forms import may_send


def question_page(request: PageRequest) -> Response:
    return _show(request, get_session(request))


def decide(request: PageRequest) -> Response:
    """Save the decision on a group. If the form has none, save only the wording and the reply."""
    context, state = get_session(request), request.form.get("act", "")
    form = _offer_delegates(DecisionForm(request.user.language, request.form), context)
    form.require_for(state)
    if not (form.accepted() and may_send(form, "reply", request.form)):
        return _show(request, context, form)

    def work(tx: Change) -> bool:
        group = _get_group(tx.connection, request, context)
        tx.expect(questions, group.first.id, parse_id(request.form.get("seen", "")))
        decision = form.decision(state) if state in NEEDS else operations.decision_of(group.first)
        edited = group._replace(wording=form.data["text"], reply=form.data["reply"])
        operations.decide(tx, request.site.auth.settings, edited, decision)
        return True

    try:
        run_idempotent(request, work)
    except Stale:
        return _show(request, context, form, UserError("voter_questions.changed_meanwhile"))
    return request.redirect(queue_path(context.number))


def separate(request: PageRequest) -> Response:
    context, question = get_session(request), parse_id(request.path["id"])

    def work(tx: Change) -> bool:
        group = _get_group(tx.connection, request, context)
        if group.rows[1:]:
            operations.separate(tx, next(row for row in group.rows if row.id == question))
            if _get_group(tx.connection, request, context).wording == group.wording:
                operations.forget_wording(tx, group)
        return True

    run_idempotent(request, work)
    return request.redirect(f"{queue_path(context.number)}/{question}")


def _get_group(connection: Connection, request: PageRequest, context: SessionContext) -> Group:
    question = parse_id(request.path["id"])
    return or_404(queries.group_of(connection, seal_of(request), context.number, question))


def _offer_delegates(form: DecisionForm, context: SessionContext) -> DecisionForm:
    form.person.choices = {delegate.id: delegate.listed for delegate in roster_of(context.meeting)}
    return form


def _show(
    request: PageRequest,
    context: SessionContext,
    sent: DecisionForm | None = None,
    refusal: UserError | None = None,
) -> Response:
    """Render a group's page. After a `refusal`, show a colleague's texts beside the user's."""
    group = _get_group(request.db, request, context)
    seen = version(request.db, questions, group.first.id)
    first, seal = group.first, seal_of(request)
    stored = {
        "text": group.wording,
        "reply": group.reply,
        "person": first.person,
        "recipient": "" if first.person else first.recipient,
        "due": first.due or request.today + timedelta(days=WRITING_DAYS),
        "reason": first.reason,
    }
    form = sent or _offer_delegates(DecisionForm(request.user.language, None, stored), context)
    for field in (form.text, form.reply) if refusal else ():
        if field.data != stored[field.name]:
            field.theirs = field.format(stored[field.name])
    for state in (State.DELEGATE, State.WRITING, State.REJECTED):
        form.require_for(state)  # or their fields would be labelled as optional
    settings = request.site.auth.settings
    codes = {row.id: current_code(request.db, settings, row.id) for row in group.rows}
    return render(
        request,
        "voter_questions/question.html",
        held=context,
        refusal=refusal,
        form=form,
        group=group,
        # A form that is only corrected must still notice a colleague's decision.
        seen=request.form.get("seen") if sent and not refusal else seen,
        sent=[(row, unseal(seal, row.content)) for row in group.rows],
        code_of=codes.get,
        topics=topics_of(context.meeting),
        describe=describe,
    )
