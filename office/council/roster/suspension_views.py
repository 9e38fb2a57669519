"""Suspend a delegate, reinstate them, and correct or delete a suspension."""

from datetime import date

from sqlalchemy import Connection
from starlette.responses import Response

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.council.roster.accounts import change_roster
from office.council.roster.delegate_views import get_mandate, limit_days, submit, to_mandate
from office.council.roster.forms import ReinstateForm, SuspensionForm
from office.council.roster.operations import ONE_DAY, save_suspension
from office.council.roster.queries import Suspension, suspensions_during
from office.council.roster.tables import Mandate
from office.kit.acts import submission_key
from office.kit.changes import Change
from office.kit.formats import parse_id
from office.kit.holdings.handover import leave_posts
from office.kit.rights.tables import suspension
from office.kit.roles import ADMINISTRATOR
from office.kit.shortcuts import or_404


def edit(request: PageRequest) -> Response:
    """Suspend a delegate, or correct the suspension in the path."""
    mandate = _others_mandate(request.db, request)
    known = _get_suspension(request.db, request, mandate) if "suspension" in request.path else None
    form = SuspensionForm(
        request.user.language, request.form or None, known and _form_values(known)
    )
    if known:
        form.first, form.last = mandate.first_day, mandate.last_day
    else:
        limit_days(form, request, mandate)

    def work(tx: Change) -> int:
        last_day = form.back_day.data - ONE_DAY if form.back_day.data else mandate.last_day
        days = form.day.data, last_day
        typed = Suspension(known.id if known else 0, *days, form.paper.data, form.back_paper.data)
        save_suspension(tx, mandate, typed)
        if not known and max(form.day.data, request.today) <= (last_day or date.max):
            leave_posts(tx, mandate.person, form.day.data)
        return mandate.id

    return submit(request, form, "suspension" if known else "suspend", work, mandate=mandate)


def reinstate(request: PageRequest) -> Response:
    mandate = _others_mandate(request.db, request)
    known = _get_suspension(request.db, request, mandate)
    form = ReinstateForm(request.user.language, request.form or None)
    form.first, form.last = known.first_day + ONE_DAY, mandate.last_day
    if not request.form:
        form.day.data = max(request.today, form.first)

    def work(tx: Change) -> int:
        ended = known._replace(last_day=form.day.data - ONE_DAY, end_paper=form.paper.data)
        save_suspension(tx, mandate, ended)
        return mandate.id

    return submit(request, form, "reinstate", work, mandate=mandate)


def delete(request: PageRequest) -> Response:
    def work(tx: Change) -> int:
        mandate = _others_mandate(tx.connection, request)
        tx.delete(suspension, _get_suspension(tx.connection, request, mandate).id)
        return mandate.id

    return to_mandate(request, change_roster(request, work), submission_key(request))


def _form_values(known: Suspension) -> dict[str, object]:
    return {
        "day": known.first_day,
        "paper": known.paper,
        "back_day": known.back_day,
        "back_paper": known.end_paper,
    }


def _others_mandate(connection: Connection, request: PageRequest) -> Mandate:
    """Return the mandate in the URL. Refuse the user's own, unless they are an administrator.

    A clerk who is a delegate must not end their own suspension.
    """
    mandate = get_mandate(connection, request)
    if mandate.person == request.session.person and not request.user.may(ADMINISTRATOR):
        raise UserError("roster.own_suspension")
    return mandate


def _get_suspension(connection: Connection, request: PageRequest, mandate: Mandate) -> Suspension:
    known = {period.id: period for period in suspensions_during(connection, mandate)}
    return or_404(known.get(parse_id(request.path["suspension"]) or 0))
