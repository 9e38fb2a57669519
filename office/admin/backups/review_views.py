"""The page on which an administrator confirms the accounts of a restored record."""

from starlette.responses import Response

from hub.auth import accounts, identities, restores
from hub.auth.restores import Later
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.accounts.management import close_account, hand_over
from office.kit.rendering import render

FIELDS = 2000  # one for each account that is to be closed


def show(request: PageRequest) -> Response:
    """Show the accounts with their duties, and what the restore has and has not repeated."""
    auth = request.site.auth
    if not restores.is_waiting(auth.engine):
        return request.redirect("/office")
    everybody = accounts.list_accounts(auth)
    no_staff = identities.without_password(auth, request.now)
    staff = {one.person for one in everybody if one.standing or one.person not in no_staff}
    return render(
        request,
        "backups/review.html",
        review=restores.load_review(auth.engine),
        names={one.person: f"{one.name} ({one.login})" for one in everybody},
        staff=[one for one in everybody if one.person in staff],
        others=[one for one in everybody if one.person not in staff],
    )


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
        restores.confirm(auth.engine, request.acting_user, request.now)
    return request.redirect("/office")
