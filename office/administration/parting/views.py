"""The form that parts two people, and the page that says what followed."""

from sqlalchemy import select
from starlette.responses import Response

from hub.auth import accounts
from hub.errors import UserError
from hub.meeting.people import Role
from hub.meeting.sitting.schedule import Timing
from hub.web.requests import PageRequest
from office.administration.parting import operations
from office.administration.parting.ballots import CHAIRS, PATH, doubtful_ballots
from office.council.roster import queries
from office.council.roster.contacts import protected_people
from office.council.roster.forms import PartingForm
from office.council.roster.partings import Parting, list_partings
from office.council.roster.paths import person_path
from office.council.roster.permissions import KEEPERS
from office.council.roster.tables import mandates, partings
from office.kit.changes import change
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.kit.roles import CLOSED_RECORD_READERS
from office.kit.same_person import format_birth
from office.kit.shortcuts import or_404


def part(request: PageRequest) -> Response:
    person = request.path["person"]
    query = select(mandates.c.first_day).filter_by(person=person).order_by(mandates.c.first_day)
    days = or_404(list(request.db.scalars(query)) or None)
    history = [
        (day, queries.term_on(request.db, day), queries.delegates_on(request.db, day)[person])
        for day in days
    ]
    form = PartingForm(request.user.language, request.form or None, {"day": days[-1]})
    error = None
    try:
        if request.form and form.accepted():
            _check_rights(request, person)
            operations.part(request, person, form.day.data)
            return request.redirect(f"{PATH}/{list_partings(request.db, person)[-1].id}")
    except UserError as refusal:
        error = refusal
    return render(
        request,
        "parting/form.html",
        400 if request.form else 200,
        form=form,
        refusal=error,
        history=history,
        origin=person_path(person),
        format_birth=format_birth,
    )


def detail(request: PageRequest, error: UserError | None = None) -> Response:
    """Show a parting and its doubtful ballots. Only a session's own readers see a vote's title."""
    parting, site = _get_parting(request), request.site
    ballots = list(doubtful_ballots(site, parting.earlier, parting.day, parting.at))
    roles, hidden = request.user.roles_by_session(), request.user.hidden_meetings()
    schedule = site.sessions.schedule()
    dropped = parting.later if parting.rejoined else parting.earlier
    running = {
        number: outline.session.name
        for number, outline in schedule.outlines.items()
        if outline.begun and schedule.timing[number] <= Timing.UPCOMING
        if Role.DELEGATE in outline.roles.get(dropped, ()) and number not in hidden
    }
    return render(
        request,
        "parting/detail.html",
        400 if error else 200,
        refusal=error,
        parting=parting,
        names=accounts.names(site.auth),
        ballots=ballots,
        readable={number for number in roles if roles[number] & CLOSED_RECORD_READERS},
        hidden=hidden,
        running=running,
        dropped=dropped,
        keeps=request.user.may(KEEPERS),
        reviews=parting.needs_review and not parting.rejoined and request.user.may(CHAIRS),
    )


def mark_reviewed(request: PageRequest) -> Response:
    parting = _get_parting(request)
    if request.session.person in (parting.earlier, parting.later):
        return detail(request, UserError("parting.own_ballots"))
    with change(request.site.office, request.acting_user, request.now) as tx:
        tx.update(partings, parting.id, needs_review=False)
    return request.redirect(f"{PATH}/{parting.id}")


def rejoin(request: PageRequest) -> Response:
    parting = _get_parting(request)
    try:
        _check_rights(request, parting.earlier, parting.later)
        operations.rejoin(request, parting)
    except UserError as error:
        return detail(request, error)
    return request.redirect(f"{PATH}/{parting.id}")


def _check_rights(request: PageRequest, *people: str) -> None:
    """Refuse if the user is among these people, or if only an administrator may change them."""
    if request.session.person in people:
        raise UserError("parting.not_oneself")
    if protected_people(request, people):
        raise UserError("parting.needs_administrator")


def _get_parting(request: PageRequest) -> Parting:
    by_id = {parting.id: parting for parting in list_partings(request.db)}
    return or_404(by_id.get(parse_id(request.path["id"]) or 0))
