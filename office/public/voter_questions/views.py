"""The secretariat's queue: opening it, deciding on many questions, and typing one in."""

from datetime import date

from starlette.responses import Response

from hub.errors import UserError
from hub.meeting.kinds import Stage
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.question_state import GroupStage
from hub.web.requests import PageRequest
from office.kit.acts import run_idempotent, submission_key
from office.kit.changes import Change
from office.kit.formats import parse_id
from office.kit.paging import Paginator
from office.kit.rendering import render
from office.public.delegate_messages.access import seal_of
from office.public.publishing.sessions import public
from office.public.submissions import store
from office.public.voter_questions import operations, queries
from office.public.voter_questions.forms import REASONS, HotlineForm
from office.public.voter_questions.rules import TRACK, VIEWS, Decision, State, queue_path
from office.public.voter_questions.tables import questions
from office.public.voter_questions.track import describe
from office.sessions.session.access import get_session

PAGE_SIZE = 50


def queue(request: PageRequest, refusal: UserError | None = None) -> Response:
    context = get_session(request)
    view = request.query["view"] if request.query.get("view") in VIEWS else "new"
    number = context.number
    by_state = queries.count_groups(request.db, number)
    listed = questions.c.state.in_(VIEWS[view])
    counts = {name: sum(by_state.get(key, 0) for key in states) for name, states in VIEWS.items()}
    paginator = Paginator(request, counts[view], PAGE_SIZE)
    groups = queries.groups(
        request.db, seal_of(request), number, listed, offset=paginator.offset, limit=PAGE_SIZE
    )
    until = queries.open_until(request.db, number, request.today)
    announced = queries.has_questioning(public.session(request.db, number, request.now))
    return render(
        request,
        "voter_questions/queue.html",
        held=context,
        refusal=refusal,
        view=view,
        counts=counts,
        groups=groups,
        paginator=paginator,
        until=until,
        announced=announced,
        ended=context.meeting.session.stage is Stage.CLOSED,
        topics=topics_of(context.meeting),
        reasons=REASONS,
        describe=describe,
    )


def act(request: PageRequest) -> Response:
    """Open or close the queue, or decide on the ticked questions."""
    context, action = get_session(request), request.form.get("act", "")

    def work(tx: Change) -> bool:
        if action in ("open", "close"):
            last_day = _last_day(context.meeting, request.today) if action == "open" else None
            operations.open_until(tx, context.number, last_day)
        else:
            _decide_ticked(tx, request, context.number, action)
        return True

    try:
        run_idempotent(request, work)
    except UserError as error:
        return queue(request, error)
    return request.redirect(queue_path(context.number))


def _last_day(meeting: Meeting, today: date) -> date:
    """Return the session's last planned day, or today if that is later. Refuse a closed session."""
    if meeting.session.stage is Stage.CLOSED:
        raise UserError("voter_questions.ended")
    planned = [meeting.session.ends, *(sitting.starts for sitting in meeting.sittings.values())]
    return max([today, *(date.fromisoformat(time[:10]) for time in planned if time)])


def _decide_ticked(tx: Change, request: PageRequest, session: int, action: str) -> None:
    """Group the ticked questions, pass them to the chair, or reject them."""
    settings, seal = request.site.auth.settings, seal_of(request)
    ticked = questions.c.id.in_([parse_id(value) for value in request.form_lists.get("row", [])])
    groups = queries.groups(tx.connection, seal, session, ticked)
    if not groups:
        raise UserError("voter_questions.none_ticked")
    if action == "group":
        number = parse_id(request.form.get("number", "").strip())
        named = queries.groups(tx.connection, seal, session, questions.c.number == number)
        if request.form.get("number", "").strip() and not named:
            raise UserError("voter_questions.no_such_number")
        operations.merge(tx, settings, named + [group for group in groups if group not in named])
        return
    decision = _bulk_decision(action, request.form.get("reason", ""))
    if any(group.first.state != State.NEW for group in groups):
        raise UserError("voter_questions.decided_meanwhile")
    for group in groups:
        operations.decide(tx, settings, group, decision)


def _bulk_decision(action: str, reason: str) -> Decision:
    """Return the decision for many questions at once. A rejection needs a reason."""
    if action == State.CHAIR:
        return Decision(State.CHAIR)
    if action == State.REJECTED and reason in REASONS:
        return Decision(State.REJECTED, reason=reason)
    raise UserError("voter_questions.need_reason")


def hotline(request: PageRequest) -> Response:
    context = get_session(request)
    form = HotlineForm(request.user.language, request.form or None)
    form.topic.choices = topics_of(context.meeting)

    def enter(tx: Change) -> int:
        typed = {name: value for name, value in form.data.items() if name != "topic"}
        new = store.NewSubmission(
            track=TRACK,
            key=submission_key(request),
            content=store.Content(**typed),
            language=request.user.language,
            at=request.now,
        )
        submission = store.add(tx.connection, seal_of(request), new)
        operations.add(tx, submission, context.number, form.data["topic"], by_hotline=True)
        return submission

    if request.form and form.accepted():
        return request.redirect(f"{queue_path(context.number)}/{run_idempotent(request, enter)}")
    return render(request, "voter_questions/hotline.html", held=context, form=form)


def topics_of(meeting: Meeting) -> dict[str, str]:
    """Return the titles of a session's groups of issues by id, without the dropped ones."""
    groups = meeting.questioning.groups.values()
    return {group.id: group.title for group in groups if group.stage is not GroupStage.DROPPED}
