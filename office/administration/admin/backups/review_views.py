"""The page on which an administrator confirms the accounts of a restored record."""

from sqlalchemy.exc import SQLAlchemyError
from starlette.responses import Response

from hub.auth import accounts, identities, restores
from hub.auth.restores import Later
from hub.catalogue import text
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.administration.profile.rules import NEEDS
from office.council.accounts.management import close_account, hand_over
from office.kit.changes import change
from office.kit.rendering import render
from office.public.publishing.hold import is_held, set_held

FIELDS = 2000  # one for each account that is to be closed


def show(request: PageRequest) -> Response:
    auth = request.site.auth
    if not restores.is_waiting(auth.engine):
        return request.redirect("/office")
    everybody = accounts.list_accounts(auth)
    no_staff = identities.without_password(auth, request.now)
    staff = {one.person for one in everybody if one.standing or one.person not in no_staff}
    titles, held = _load_office(request)
    titles |= {name: text(request.user.language, f"profile.module_{name}") for name in NEEDS}
    return render(
        request,
        "backups/review.html",
        review=restores.load_review(auth.engine),
        held=held and auth.settings.portal != "off",
        names=titles | {one.person: f"{one.name} ({one.login})" for one in everybody},
        staff=[one for one in everybody if one.person in staff],
        others=[one for one in everybody if one.person not in staff],
    )


def _load_office(request: PageRequest) -> tuple[dict[str, str], bool]:
    """Return the titles of what findings name, and whether the portal waits.

    The accounts can be confirmed even if the office's data is damaged.
    """
    from office.administration.admin.backups.repeating import (  # slow to load, and used once
        papers,
        public,
    )

    try:
        titles = papers.paper_titles(request.db) | public.page_titles(request.db)
        return titles, is_held(request.db)
    except SQLAlchemyError:
        return {}, False


def confirm(request: PageRequest) -> Response:
    """Close the ticked accounts, hand over the work of all who have left, and open the office."""
    auth = request.site.auth
    ticked = set(request.form_lists.get("close", ()))
    if request.session.person in ticked:
        raise UserError("doors.not_oneself")
    # Also if another administrator has confirmed meanwhile.
    for account in accounts.list_accounts(auth):
        if account.person in ticked and not account.closed:
            close_account(request, account.person)
    if restores.is_waiting(auth.engine):
        for finding in restores.load_review(auth.engine).findings:
            if finding.repeated and finding.kind in (Later.CLOSURE, Later.DUTIES):
                hand_over(request, finding.subject)
        if "open_portal" in request.form:
            with change(request.site.office, request.acting_user, request.now) as tx:
                set_held(tx, False)
        restores.confirm(auth.engine, request.acting_user, request.now)
    return request.redirect("/office")
