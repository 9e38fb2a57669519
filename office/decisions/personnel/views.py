"""The page of a session's personnel business, and the answer to a request for ratification."""

from collections.abc import Callable
from datetime import date
from functools import wraps

from sqlalchemy import select
from starlette.responses import Response

from hub.auth import accounts
from hub.catalogue import text
from hub.errors import UserError
from hub.meeting.base import HALL
from hub.meeting.kinds import VoteStage
from hub.meeting.people import Role
from hub.meeting.personnel.election_results import RecordApproval
from hub.meeting.votes.vote_start import PrepareVote
from hub.web.requests import PageRequest
from office.council.roster.permissions import KEEPERS
from office.decisions.personnel import following, papers, roster
from office.decisions.personnel.operations import file_resolution
from office.decisions.personnel.queries import SUBJECT, Matter, PersonnelBusiness
from office.decisions.personnel.rules import Decision
from office.decisions.personnel.tables import HeldPart, answers, entries, held_parts
from office.decisions.personnel.today import next_steps, page_path, proposed
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.kit.download import download, make_file
from office.kit.edit_conflicts import merged_ticks
from office.kit.formats import parse_id
from office.kit.forms import ChoiceField, DateField, Field, Form, Invalid, TextField
from office.kit.rendering import render
from office.kit.roles import ORGANIZERS, RECORD_KEEPERS, RECORD_READERS
from office.kit.shortcuts import or_404
from office.papers.paperwork.drafts import PaperDraft, say
from office.sessions.documents.dossiers.paths import item_path
from office.sessions.session.access import SessionContext, get_session, run_commands
from office.text.official.files import official_docx

READERS = RECORD_READERS | ORGANIZERS
Handler = Callable[[PageRequest, SessionContext, PersonnelBusiness], None]


class AnswerForm(Form):
    outcome = ChoiceField(
        "personnel.outcome",
        {key: f"personnel.outcome_{key}" for key in ("ratified", "refused")},
        default="ratified",
    )
    document = TextField("personnel.answer_document", required=True, longest=100)
    day = DateField("personnel.answer_day", required=True)
    first = last = date.min

    def validate_day(self, field: Field) -> None:
        """Refuse a day outside `first` to `last`, which the view sets: the vote's day and today."""
        if not self.first <= field.data <= self.last:
            raise Invalid(field, "personnel.answer_day_wrong", day=field.format(self.first))


def load(request: PageRequest) -> tuple[SessionContext, PersonnelBusiness]:
    context = get_session(request)
    return context, PersonnelBusiness(request.db, context.number, context.meeting)


def index(request: PageRequest, refusal: UserError | None = None) -> Response:
    context, business = load(request)
    names = accounts.names(request.site.auth)
    displaced = {
        decision.key: [names.get(who, who) for who in roster.displaced_by(update, decision)]
        for decision in business.decisions
        if (update := business.updates.get(decision.key))
    }
    return render(
        request,
        "personnel/front.html",
        refusal=refusal,
        held=context,
        here_path=page_path(context.number),
        business=business,
        may_write=bool(context.roles & RECORD_KEEPERS),
        keeps_roster=request.user.may(KEEPERS),
        proposed=proposed(request, business),
        displaced=displaced,
        step=next(next_steps(request, business), None),
        unchanged=roster.Update(),
        item_path=item_path,
    )


def page_action(handler: Handler) -> Callable[[PageRequest], Response]:
    """Wrap a form's handler, so that it returns to the page with its result or refusal."""

    @wraps(handler)
    def post(request: PageRequest) -> Response:
        context, business = load(request)
        try:
            handler(request, context, business)
        except UserError as error:
            return index(request, error)
        anchor = f"m{request.path['matter']}" if "matter" in request.path else "roster"
        return request.redirect(f"{page_path(context.number)}#{anchor}")

    return post


def _get_matter(request: PageRequest, business: PersonnelBusiness) -> Matter:
    matters = (matter for matter in business.matters if matter.key == request.path["matter"])
    return or_404(next(matters, None))


@page_action
def save_parts(request: PageRequest, context: SessionContext, business: PersonnelBusiness) -> None:
    matter = _get_matter(request, business)
    offered = {part.name for part in matter.parts}
    of_item = {"session": context.number, "item": matter.item}

    def work(tx: Change) -> bool:
        stored = fetch_all(tx.connection, HeldPart, select(held_parts).filter_by(**of_item))
        sent = request.form_lists.get("part", ())
        ticked = offered & merged_ticks(request.form, "part", sent, (held.part for held in stored))
        for held in stored:
            if held.part not in ticked:
                tx.delete(held_parts, held.id)
        for part in sorted(ticked - {held.part for held in stored}):
            tx.insert(held_parts, part=part, **of_item)
        return True

    run_idempotent(request, work)


@page_action
def file_draft(request: PageRequest, context: SessionContext, business: PersonnelBusiness) -> None:
    matter = _get_matter(request, business)
    ticked = set(request.form_lists.get("decision", ()))
    decisions = [decision for decision in matter.decisions if decision.key in ticked]
    item = request.form.get("item", "")
    if not ticked:
        raise UserError("personnel.none_ticked")
    if len(decisions) < len(ticked) or all(target.id != item for target in matter.targets):
        raise UserError("changed_meanwhile")
    file_resolution(request, business, decisions, item)


def download_draft(request: PageRequest) -> Response:
    _, business = load(request)
    decisions = or_404(_get_matter(request, business).decisions or None)
    paper = papers.build_resolution(business.meeting, decisions, request.now)
    return download(request, make_file(official_docx, paper), "du-thao-nghi-quyet.docx")


@page_action
def prepare_vote(
    request: PageRequest, context: SessionContext, business: PersonnelBusiness
) -> None:
    """Put a filed draft before the hall. After an election, the desk offers this by itself."""
    matter = _get_matter(request, business)
    filing = next(
        (filed for filed in matter.filings if filed.item.id == request.form.get("item")), None
    )
    if filing is None or filing.outdated or filing.adopted:
        raise UserError("changed_meanwhile")
    waiting = context.meeting.votes.get(context.meeting.rooms[HALL].vote or "")
    title = say("personnel.vote_title", subject=filing.title)
    if waiting is None or waiting.stage is not VoteStage.PREPARED:
        about = matter.subject_of(filing)
        run_commands(request, context, PrepareVote(title=title, item=filing.item.id, about=about))
    elif waiting.title != title:
        raise UserError("personnel.other_vote_waits")


@page_action
def update_roster(
    request: PageRequest, context: SessionContext, business: PersonnelBusiness
) -> None:
    """Bring the roster in line with the results, where the hub has not done so by itself.

    With `by_hand`, note that the clerk has undone the fallen results in the roster.
    """
    arguments = (request.site, request.acting_user, context.number, context.meeting)
    following.take_back_fallen(*arguments)
    following.enter_standing(*arguments, by_administrator=Role.ADMINISTRATOR in request.user.roles)

    def forget_fallen(tx: Change) -> bool:
        current = PersonnelBusiness(tx.connection, context.number, context.meeting)
        keys = [decision.key for decision in current.wrongly_entered]
        if keys and "by_hand" not in request.form:
            raise UserError("personnel.roster_moved_on")
        rows = select(entries.c.id).filter_by(session=context.number)
        for id in tx.connection.scalars(rows.where(entries.c.decision.in_(keys))).all():
            tx.delete(entries, id)
        return True

    run_idempotent(request, forget_fallen)


def answer(request: PageRequest) -> Response:
    context, business = load(request)
    asked = {
        decision.key: (decision, sent)
        for matter in business.matters
        for sent in matter.requests
        for decision in sent.decisions
    }
    decision, ratification = or_404(asked.get(request.path["decision"]))
    # One document usually answers for everybody in a request.
    known = filter(
        None, (business.answers.get(each.key) for each in (decision, *ratification.decisions))
    )
    shown = {}
    if earlier := next(known, None):
        outcome = "ratified" if earlier.ratified else "refused"
        shown = {"outcome": outcome, "document": earlier.document, "day": _day_in(earlier.day)}
    form = AnswerForm(request.user.language, request.form or None, shown or None)
    form.first, form.last = decision.day, request.today
    here, error = page_path(context.number), None
    try:
        if request.form and form.accepted():
            _save_answer(request, context, business, decision, form)
            return request.redirect(here)
    except UserError as refusal:
        error = refusal
    values = {"decision": decision, "authority": ratification.authority, "here_path": here}
    return render(
        request, "personnel/answer.html", refusal=error, held=context, form=form, **values
    )


def _day_in(iso: str) -> date | None:
    try:
        return date.fromisoformat(iso)
    except ValueError:  # the journal takes any text
        return None


def _save_answer(
    request: PageRequest,
    context: SessionContext,
    business: PersonnelBusiness,
    decision: Decision,
    form: AnswerForm,
) -> None:
    """Save an answer: in the journal if it ratifies what the desk expects, or else here."""
    ratified = form.outcome.data == "ratified"
    earlier = business.answers.get(decision.key)
    if decision.approved_by and ratified:  # the desk and the session's export show these
        approval = RecordApproval(
            election=decision.election,
            candidate=decision.candidate,
            document=form.document.data,
            date=str(form.day.data),
        )
        run_commands(request, context, approval)
        return
    if earlier and earlier.in_journal:
        raise UserError("approved_already")
    key = {"session": context.number, "decision": decision.key}
    values = {"ratified": ratified, "document": form.document.data, "day": form.day.data}

    def work(tx: Change) -> bool:
        tx.update_or_insert(answers, key, **values)
        return True

    run_idempotent(request, work)


def load_request(request: PageRequest, key: str) -> PaperDraft | None:
    number = parse_id(key.partition("-")[0])
    roles = request.user.roles_in(number)
    if not roles & READERS or number not in request.site.sessions.outlines():
        return None
    meeting = request.site.sessions.meeting(number)
    business = PersonnelBusiness(request.db, number, meeting)
    requests = (ratification for matter in business.matters for ratification in matter.requests)
    found = next(
        (ratification for ratification in requests if ratification.subject == f"{SUBJECT}:{key}"),
        None,
    )
    if found is None:
        return None
    facts = papers.request_facts(business, found)
    return PaperDraft(
        type="submission",
        title=papers.request_title(found),
        facts=facts,
        counts=papers.request_results(business, found),
        text=papers.request_text(business, found),
        recipients=(found.authority,),
        session=number,
        parent=(text(request.user.language, "personnel.title"), page_path(number)),
        may_edit=bool(roles & RECORD_KEEPERS),
        lacks="" if found.decisions else "personnel.no_result",
    )
