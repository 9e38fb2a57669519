"""One body's year: its proposals, programme and reports, and the one next step."""

from typing import Any

from sqlalchemy import Connection
from starlette.responses import Response

from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.confirm import read_reason
from office.kit.formats import parse_id
from office.kit.forms.views import render_form, save_form
from office.kit.rendering import render
from office.kit.rights import actor_of
from office.kit.shortcuts import or_404
from office.oversight.supervision.dossier import overseer_of
from office.oversight.supervision.rules import COUNCIL, DELEGATE
from office.oversight.supervision.year import activity, agenda, operations, store
from office.oversight.supervision.year.dates import LegalDays
from office.oversight.supervision.year.forms import AdoptionForm
from office.oversight.supervision.year.overlaps import Plans
from office.oversight.supervision.year.proposal_views import get_proposal, may_correct, may_propose
from office.oversight.supervision.year.rules import RETURN_DAY, State, year_of
from office.oversight.supervision.year.store import Programme
from office.papers.paperwork.store import last_editions


def overview(request: PageRequest, year: int) -> dict[str, Any]:
    """Return the year's programmes and legal days. A group is listed once it has work."""
    programmes = store.load_programmes(request.db, year)
    active = activity.active_units(request.db, year_of(year))
    return {
        "programmes": [
            programme
            for programme in programmes.values()
            if programme.body.kind != "group" or programme.body.unit in active
        ],
        "days": LegalDays(request.db, request.site.sessions.schedule(), programmes),
    }


def page(request: PageRequest, refusal: UserError | None = None) -> Response:
    with request.site.office.connect() as connection:
        programme = store.get_programme(connection, request)
        programmes = store.load_programmes(connection, programme.year)
        plans, last_round = Plans(connection, request), max(programme.round, *programme.adopted, 0)
        letter = programmes[COUNCIL].subject("programme_letter", 0)
        subjects = [
            programme.subject("programme_plan", 0),
            programme.subject("coordination", 0),
            letter,
            *(programme.subject("programme", number) for number in range(last_round + 1)),
            *(programme.subject("supervision_report", month) for month in range(13)),
        ]
        values = {
            "days": LegalDays(connection, request.site.sessions.schedule(), programmes),
            "editions": last_editions(connection, subjects),
            "locked": operations.is_locked(connection, programme),
            "filing": agenda.filing_of(request, programme),
            "letter": letter,
            "unreported": agenda.unreported_changes(request.site, programme),
        }
    return render(
        request,
        "year/page.html",
        refusal=refusal,
        programme=programme,
        keeps=programme.kept_by(actor_of(request)),
        proposes=may_propose(request, programme),
        may_correct=lambda proposal: may_correct(request, programme, proposal),
        overlaps=lambda proposal: plans.for_proposal(programme, proposal),
        overseer_of=overseer_of,
        return_day=RETURN_DAY,
        today=request.today,
        **values,
    )


def decide(request: PageRequest) -> Response:
    """Accept, decline or withdraw a proposal. One that was declined can be accepted after all."""

    def work(tx: Change) -> str:
        programme = store.get_programme(tx.connection, request)
        proposal, wanted = get_proposal(programme, request.path["id"]), request.form.get("state")
        keeps = programme.kept_by(actor_of(request))
        if not (keeps or (wanted == State.WITHDRAWN and proposal.owner == request.session.person)):
            raise NotFound
        if wanted == State.ACCEPTED and proposal.state in (State.PROPOSED, State.DECLINED):
            operations.accept(tx, programme, proposal)
        elif wanted == State.DECLINED and may_correct(request, programme, proposal):
            operations.set_aside(tx, programme, proposal, State.DECLINED, read_reason(request))
        elif wanted == State.WITHDRAWN and may_correct(request, programme, proposal):
            operations.set_aside(tx, programme, proposal, State.WITHDRAWN)
        elif wanted != proposal.state:
            raise UserError("year.moved_on")
        return programme.path

    try:
        return request.redirect(str(run_idempotent(request, work)))
    except UserError as error:
        if isinstance(error, NotFound):
            raise
        return page(request, error)


def _get_kept(connection: Connection, request: PageRequest) -> Programme:
    """Return the programme in the address, if the user keeps it and a paper adopts it."""
    programme = store.get_programme(connection, request)
    keeps = programme.kept_by(actor_of(request)) and programme.body.kind not in ("group", DELEGATE)
    return or_404(programme if keeps else None)


def record(request: PageRequest) -> Response:
    """Adopt the open round by a paper that was issued elsewhere."""

    def build_form(connection: Connection) -> AdoptionForm:
        return AdoptionForm(request.user.language, request.form or None, request.today)

    def save(tx: Change, form: AdoptionForm) -> int:
        programme = _get_kept(tx.connection, request)
        operations.check_unlocked(tx.connection, programme)
        if not programme.pending:
            raise UserError("year.lacks_lines")
        operations.adopt(tx, programme, programme.round, form.notation.data, form.day.data, None)
        return 1

    programme, form = _get_kept(request.db, request), build_form(request.db)
    if save_form(request, build_form, save):
        return request.redirect(programme.path)
    return render_form(
        request, form, "year/form.html", programme=programme, act="supervision.record"
    )


def unrecord(request: PageRequest) -> Response:
    """Take back a round's adoption by a paper that was issued elsewhere.

    A paper from the outgoing register is left alone; it must be annulled there.
    """

    def work(tx: Change) -> str:
        programme = _get_kept(tx.connection, request)
        decision = programme.adopted.get(parse_id(request.form.get("round", "")))
        if decision and not decision.outgoing:
            operations.check_unlocked(tx.connection, programme)
            operations.take_back(tx, decision)
        return programme.path

    return request.redirect(str(run_idempotent(request, work)))


def put_on_agenda(request: PageRequest) -> Response:
    programme = _get_kept(request.db, request)
    try:
        agenda.file_draft(request, programme, parse_id(request.form.get("session", "")))
    except UserError as error:
        return page(request, error)
    return request.redirect(programme.path)


def report_changes(request: PageRequest) -> Response:
    programme = _get_kept(request.db, request)
    try:
        agenda.report_changes(request, programme)
    except UserError as error:
        return page(request, error)
    return request.redirect(programme.path)
