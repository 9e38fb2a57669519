"""The timetable on a session's questioning page, its buttons, and the resolution's page.

A proposal is a suggested topic, and a group is a topic that has been entered in the session.
"""

from collections.abc import Callable, Iterator
from datetime import timedelta

from sqlalchemy import select
from sqlalchemy.exc import SQLAlchemyError
from starlette.responses import Response

from hub.catalogue import text
from hub.errors import NotFound, UserError
from hub.meeting.conditions import has_begun, refuse_closed_session
from hub.meeting.kinds import ItemKind, Mark
from hub.meeting.kinds import Stage as SessionStage
from hub.meeting.questioning.question_groups import DropGroup
from hub.meeting.state.question_state import GroupStage
from hub.web.requests import PageRequest
from hub.web.typed_text import one_line, within
from office.decisions.opinions.queries import answers_to
from office.decisions.opinions.rules import Stage, result_of
from office.kit.acts import run_idempotent
from office.kit.changes import Change, change
from office.kit.council.profile import module_on
from office.kit.doubles import wording
from office.kit.download import download, make_file
from office.kit.edit_conflicts import merged_text
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.kit.roles import RECORD_KEEPERS
from office.kit.today import Todo
from office.oversight.questioning_plan import opinion_forms, requests
from office.oversight.questioning_plan.papers import is_council_session
from office.oversight.questioning_plan.resolution import (
    FilingState,
    QuestioningResolution,
    add_to_agenda,
    assessment_subject,
    build_paper,
    file_resolution,
    load_resolution,
)
from office.oversight.questioning_plan.rules import Progress, Step, unchosen
from office.oversight.questioning_plan.store import get_plan, save_plan, standing_form
from office.oversight.questioning_plan.tables import proposals
from office.oversight.questioning_plan.timetable import Timetable
from office.oversight.questioning_plan.topics import Topics, say
from office.papers.paperwork.store import store_text, stored_text
from office.sessions.documents.dossiers.paths import item_path
from office.sessions.session.access import (
    SessionContext,
    get_next_session,
    get_session,
    run_commands,
)
from office.text.official.files import MAKERS

LONGEST_AUTHOR, LONGEST_PROPOSAL, LONGEST_ASSESSMENT = 200, 2000, 4000
NOTICE = timedelta(days=10)  # how long before its date a step becomes a to-do


def section(request: PageRequest, subject: str) -> Timetable | None:
    context = get_session(request)
    if not is_council_session(request, context.number):
        return None
    try:
        return _load_timetable(request, context)
    except SQLAlchemyError:  # pages needed in a sitting must work without the office database
        return None


def _load_timetable(request: PageRequest, context: SessionContext) -> Timetable:
    return Timetable(request, Topics(request.db, context.number, context.meeting))


def _get_council_session(request: PageRequest) -> SessionContext:
    context = get_session(request)
    if not is_council_session(request, context.number):
        raise NotFound
    return context


def act(request: PageRequest) -> Response:
    context, action = _get_council_session(request), request.path["act"]
    if action not in (*FORMS, *CHANGES, "apply", "agenda"):
        raise NotFound
    refuse_closed_session(context.meeting)

    def topics_in(tx: Change) -> Topics:
        return Topics(tx.connection, context.number, context.meeting)

    def work(tx: Change) -> bool:
        CHANGES[action](tx, topics_in(tx), request)
        return True

    if action in FORMS:
        if not module_on("opinions"):
            raise NotFound
        form = run_idempotent(request, lambda tx: FORMS[action](tx, topics_in(tx)))
        return request.redirect(f"/office/opinions/{form}")
    if action == "apply":
        _apply_choice(request, context)
    elif action == "agenda":
        add_to_agenda(request, context)
    else:
        run_idempotent(request, work)
    return request.redirect(f"{context.path}/questioning?saved#plan")


def _add_proposal(tx: Change, topics: Topics, request: PageRequest) -> None:
    """Add a proposal that came on paper, unless it is listed already."""
    author = one_line(within(request.form.get("author", ""), LONGEST_AUTHOR).replace("\0", ""))
    words = one_line(within(request.form.get("proposal", ""), LONGEST_PROPOSAL).replace("\0", ""))
    if not (author and words):
        raise UserError("questioning_plan.proposal_incomplete")
    listed = select(proposals.c.author, proposals.c.text).filter_by(session=topics.session)
    known = {tuple(map(wording, row)) for row in tx.connection.execute(listed)}
    if (wording(author), wording(words)) not in known:
        tx.insert(proposals, session=topics.session, author=author, text=words)


def _remove_proposal(tx: Change, topics: Topics, request: PageRequest) -> None:
    key = {"id": parse_id(request.form.get("id", "")), "session": topics.session}
    if id := tx.connection.scalar(select(proposals.c.id).filter_by(**key)):
        tx.delete(proposals, id)


def _apply_choice(request: PageRequest, context: SessionContext) -> None:
    """Drop the topics that the delegates did not choose, and stop consulting the committees.

    The chosen topics stay proposed until the council decides.
    """
    form = standing_form(
        request.db, get_plan(request.db, context.number).choice_form, request.today
    )
    if form is None:
        raise UserError("changed_meanwhile")
    form.require(Stage.LOCKED, request.now)
    shares = result_of(form, answers_to(request.db, form)).shares
    topics = Topics(request.db, context.number, context.meeting)
    groups = {group.id: group for group in topics.groups}
    dropped = unchosen({id: group.title for id, group in groups.items()}, shares)
    commands = [
        DropGroup(group=id, reason=say("why_not_chosen"))
        for id in dropped
        if groups[id].stage is GroupStage.PROPOSED
    ]
    if commands:
        run_commands(request, context, *commands)
    with change(request.site.office, request.acting_user, request.now) as tx:
        save_plan(tx, context.number, applied_form=form.id)
        requests.withdraw_unanswered(tx, context.number, Step.CONSULT, say("why_chosen"))


FORMS: dict[str, Callable[[Change, Topics], int]] = {
    "proposal_form": opinion_forms.create_proposal_form,
    "choice_form": opinion_forms.create_choice_form,
}
CHANGES: dict[str, Callable[[Change, Topics, PageRequest], None]] = {
    "add": _add_proposal,
    "remove": _remove_proposal,
    "consult": lambda tx, topics, _: requests.ask_committees(tx, topics),
    "reports": lambda tx, topics, _: requests.ask_respondents(tx, topics),
}


def _load_resolution(request: PageRequest, context: SessionContext) -> QuestioningResolution:
    return load_resolution(request.db, Topics(request.db, context.number, context.meeting))


def resolution_page(request: PageRequest, refusal: UserError | None = None) -> Response:
    """Show the draft resolution, or with `as` send it as a PDF or DOCX."""
    context = _get_council_session(request)
    resolution = _load_resolution(request, context)
    paper = build_paper(request, resolution)
    if (extension := request.query.get("as", "")) in MAKERS:
        content = make_file(MAKERS[extension], paper)
        return download(request, content, f"{say('file_name')}.{extension}")
    closed = context.meeting.session.stage is SessionStage.CLOSED
    return render(
        request,
        "questioning_plan/resolution.html",
        held=context,
        refusal=refusal,
        resolution=resolution,
        paper=paper,
        dossier=item_path(context.number, resolution.item.id) if resolution.item else "",
        undated=sum(not promise.wording.due for promise in resolution.topics.promises),
        may_edit=context.roles & RECORD_KEEPERS and not (closed or resolution.is_decided),
    )


def save_assessment(request: PageRequest) -> Response:
    context = _get_council_session(request)
    refuse_closed_session(context.meeting)
    subject = assessment_subject(context.number)
    with change(request.site.office, request.acting_user, request.now) as tx:
        stored = stored_text(tx.connection, subject)
        typed = merged_text(request.form, "assessment", stored.text)
        lines = within(typed, LONGEST_ASSESSMENT).replace("\0", "").splitlines()
        store_text(tx.connection, subject, text="\n".join(filter(None, map(one_line, lines))))
    return request.redirect(f"{context.path}/questioning/resolution")


def file_draft(request: PageRequest) -> Response:
    """File the draft in its item's dossier, unless it has changed since the user saw it."""
    context = _get_council_session(request)
    resolution = _load_resolution(request, context)
    try:
        refuse_closed_session(context.meeting)
        if resolution.is_decided:
            raise UserError("questioning_plan.decided")
        if request.form.get("seen") != resolution.fingerprint:
            raise UserError("changed_meanwhile")
        file_resolution(request, context, resolution)
    except UserError as error:
        return resolution_page(request, error)
    return request.redirect(f"{context.path}/questioning/resolution")


def today(request: PageRequest) -> Iterator[Todo]:
    """Yield the next step when its date is near, or a filed draft that has become outdated."""
    context = get_next_session(request)
    if not (context and context.roles & RECORD_KEEPERS):
        return
    meeting, language = context.meeting, request.user.language
    kinds = {item.kind for item in meeting.items.values()}
    if ItemKind.QUESTIONING not in kinds or meeting.mark is Mark.REHEARSAL:
        return
    is_closed = meeting.session.stage is SessionStage.CLOSED
    if is_closed or not is_council_session(request, context.number):
        return
    path, act = f"{context.path}/questioning", text(language, "registers.open")
    if has_begun(meeting):
        resolution = _load_resolution(request, context)
        if resolution.filing is FilingState.OUTDATED and not resolution.is_decided:
            title = text(language, "questioning_plan.filing_outdated")
            yield Todo(title=title, path=f"{path}/resolution", act=act, urgent=True)
        return
    timetable = _load_timetable(request, context)
    step, opening = timetable.next, timetable.topics.opening
    due = timetable.topics.due(step) if step else None
    near = due and opening and due.day - NOTICE <= request.today < opening
    if step and due and near and timetable.rows[step].progress is not Progress.WAITING:
        title = text(language, f"questioning_plan.step_{step}")
        yield Todo(title=title, detail=meeting.session.name, path=path, act=act, due=due.day)
