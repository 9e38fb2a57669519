"""Takes and corrects proposals, in the office and on a delegate's own page."""

from collections.abc import Mapping
from typing import Any

from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.auth import accounts
from hub.catalogue import text
from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.council.workspace_sql import in_workspace
from office.kit.database.records import fetch_all, fetch_first, get_or_404
from office.kit.formats import parse_id
from office.kit.forms.views import render_form, save_form
from office.kit.rights import actor_of, may
from office.kit.shortcuts import or_404
from office.oversight.supervision import overseers
from office.oversight.supervision.permissions import KEEP, in_delegation
from office.oversight.supervision.progress import StatusText
from office.oversight.supervision.rules import COUNCIL, DELEGATE, STANDING_COMMITTEE
from office.oversight.supervision.store import load_statuses
from office.oversight.supervision.tables import supervisions
from office.oversight.supervision.year import operations, store
from office.oversight.supervision.year.dates import LegalDays
from office.oversight.supervision.year.forms import ChangeForm, ProposalForm
from office.oversight.supervision.year.rules import Action, Activity, State
from office.oversight.supervision.year.store import Programme
from office.oversight.supervision.year.tables import ProgrammeProposal, proposals

WHOLE = (COUNCIL, STANDING_COMMITTEE)  # anybody inside proposes for these


def may_propose(request: PageRequest, programme: Programme) -> bool:
    kind = programme.body.kind
    return kind in WHOLE or (kind != "group" and programme.kept_by(actor_of(request)))


def may_correct(request: PageRequest, programme: Programme, proposal: ProgrammeProposal) -> bool:
    """Return whether the user may correct a proposal.

    Its author may until it is decided, and the programme's keeper until it is adopted.
    """
    if programme.kept_by(actor_of(request)):
        return proposal in programme.undecided or proposal in programme.pending
    return proposal in programme.undecided and proposal.owner == request.session.person


def get_proposal(programme: Programme, id: str) -> ProgrammeProposal:
    return or_404(
        next((proposal for proposal in programme.proposals if proposal.id == parse_id(id)), None)
    )


def edit(request: PageRequest) -> Response:
    def load(connection: Connection) -> tuple[Programme, ProgrammeProposal | None]:
        """Return the programme and any proposal. Raise NotFound if the user may not edit."""
        programme = store.get_programme(connection, request)
        proposal = get_proposal(programme, request.path["id"]) if "id" in request.path else None
        allowed = (
            may_correct(request, programme, proposal)
            if proposal
            else may_propose(request, programme)
        )
        if not allowed or (proposal and proposal.action != Action.ADD):
            raise NotFound
        return programme, proposal

    def build_form(connection: Connection) -> ProposalForm:
        return _office_form(connection, request, *load(connection))

    def save(tx: Change, form: ProposalForm) -> int:
        programme, proposal = load(tx.connection)
        key = form.data.get("programme", programme.body.key)
        values = form.columns(tx.connection) | _lead(tx.connection, form, key)
        if "speaks_for" in form:
            values["proposer"] = form.speaks_for.data
        if proposal is None:
            wanted = store.load_programmes(tx.connection, programme.year)[key]
            return operations.propose(tx, wanted, **values)
        if proposal.state == State.ACCEPTED:
            operations.check_unlocked(tx.connection, programme)
        tx.update(proposals, proposal.id, programme=key, **values)
        operations.correct_supervision(
            tx, get_or_404(tx.connection, ProgrammeProposal, proposal.id)
        )
        return proposal.id

    if id := save_form(request, build_form, save):
        saved = get_or_404(request.db, ProgrammeProposal, id)
        return request.redirect(f"{store.PROGRAMMES}/{saved.year}/{saved.programme}#proposal-{id}")
    programme, form = load(request.db)[0], build_form(request.db)
    return render_form(request, form, "year/form.html", programme=programme, act="year.proposal")


def _office_form(
    connection: Connection,
    request: PageRequest,
    programme: Programme,
    proposal: ProgrammeProposal | None,
) -> ProposalForm:
    language, kind, actor = request.user.language, programme.body.kind, actor_of(request)
    choices: dict[str, Mapping[str, str]] = {}
    if kind in WHOLE:
        leads = overseers.body_choices(connection, request)
        choices["lead"] = {key: name for key, name in leads.items() if key != COUNCIL}
        if proposal is None or proposal.state == State.PROPOSED:
            choices["programme"] = {key: leads[key] for key in WHOLE}
    elif kind == DELEGATE:
        choices["delegate"] = overseers.delegate_choices(connection, request)
    in_office = may(actor, KEEP, {"unit": None})
    if not (in_office or proposal):
        names = (
            *(post.unit_name for post in actor.posts),
            accounts.name_of(request.site.auth, actor.person),
        )
        choices["speaks_for"] = {name: name for name in names}
    stored: dict[str, Any] | None = None
    if proposal:
        by = overseers.overseer_key(proposal, proposal.person)
        stored = {
            **proposal.as_dict(),
            "lead": "" if by == programme.body.key else by,
            "delegate": by,
        }
    elif not request.form:
        stored = {"programme": kind, "received_on": request.today}
        stored["proposer"] = programme.body.unit_name
        stored["speaks_for"] = programme.body.unit_name or next(
            iter(choices.get("speaks_for", ())), ""
        )
    without = () if in_office else ("proposer", "received_on")
    without = ("proposer", "activity") if kind == DELEGATE else without
    years = range(programme.year, programme.year + 1)
    return ProposalForm(language, request.form or None, stored, choices, years, without)


def _lead(connection: Connection, form: ProposalForm, programme: str) -> dict[str, Any]:
    """Return the columns that name who carries out an activity: the chosen body, or its own."""
    if "delegate" in form:
        key = form.delegate.data
        return _delegate_columns(overseers.delegate_in(key), form.delegate.format(key))
    return overseers.overseer_columns(connection, form.data.get("lead") or programme, "")


def _delegate_columns(person: str, title: str) -> dict[str, Any]:
    return {"kind": DELEGATE, "overseer": title, "unit": None, "person": person, "proposer": title}


def change(request: PageRequest) -> Response:
    def load(connection: Connection) -> tuple[Programme, Activity]:
        programme = store.get_programme(connection, request)
        activity = programme.lines.get(parse_id(request.path["id"]))
        keeps = programme.kept_by(actor_of(request)) and programme.body.kind != DELEGATE
        return programme, or_404(activity if keeps and activity and not activity.dropped else None)

    def build_form(connection: Connection) -> ChangeForm:
        stored = None if request.form else load(connection)[1]._asdict()
        return ChangeForm(request.user.language, request.form or None, stored)

    def save(tx: Change, form: ChangeForm) -> int:
        typed = form.data
        action = typed.pop("change")  # a field named `action` would hide its form's address
        return operations.change_activity(tx, *load(tx.connection), action=action, **typed)

    (programme, activity), form = load(request.db), build_form(request.db)
    if id := save_form(request, build_form, save):
        return request.redirect(f"{programme.path}#proposal-{id}")
    values = {"programme": programme, "act": "year.change", "about": activity.proposal.title}
    return render_form(request, form, "year/form.html", **values)


def own(request: PageRequest) -> Response:
    person, language, year = request.session.person, request.user.language, request.today.year
    name = accounts.name_of(request.site.auth, person)
    choices = {"programme": {key: text(language, f"year.own_{key}") for key in (*WHOLE, DELEGATE)}}

    def build_form(connection: Connection) -> ProposalForm:
        without = ("proposer", "received_on", "activity")
        years = range(year, year + 2)
        return ProposalForm(language, request.form or None, None, choices, years, without)

    def save(tx: Change, form: ProposalForm) -> int:
        key, title = form.programme.data, overseers.delegate_title(name)
        values = form.columns(tx.connection) | _delegate_columns(person, title)
        if key != DELEGATE:
            values |= overseers.overseer_columns(tx.connection, key, "")
        programme = store.load_programmes(tx.connection, form.first_day.data.year)[key]
        return operations.propose(tx, programme, **values)

    if save_form(request, build_form, save):
        return request.redirect(store.OWN)
    mine = select(proposals).filter_by(person=person).where(proposals.c.year >= year)
    alone = supervisions.c.kind == DELEGATE, in_delegation(actor_of(request), "head")
    programmes = store.load_programmes(request.db, year + 1)
    statuses = load_statuses(request.db, request.today, in_workspace(supervisions), *alone)
    values = {
        "rows": fetch_all(request.db, ProgrammeProposal, mine.order_by(proposals.c.id.desc())),
        "supervisions": [StatusText(language, status) for status in statuses],
        "days": LegalDays(request.db, request.site.sessions.schedule(), programmes),
    }
    form = build_form(request.db)
    return render_form(request, form, "year/own.html", next_year=year + 1, **values)


def withdraw_own(request: PageRequest) -> Response:
    """Withdraw a delegate's own proposal, unless it is already decided."""

    def work(tx: Change) -> int:
        query = select(proposals).filter_by(
            id=parse_id(request.path["id"]), person=request.session.person
        )
        proposal = or_404(fetch_first(tx.connection, ProgrammeProposal, query))
        if proposal.state not in (State.PROPOSED, State.WITHDRAWN):
            raise UserError("year.moved_on")
        tx.update(proposals, proposal.id, state=State.WITHDRAWN)
        return proposal.id

    run_idempotent(request, work)
    return request.redirect(store.OWN)
