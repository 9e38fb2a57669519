"""One page to find a sender, reissue a code and read the log. Names are only ever posted.

Only a clerk with the permit finds denouncers.
"""

from sqlalchemy import select
from starlette.responses import Response

from hub.auth import accounts
from hub.errors import UserError
from hub.web.links import qr_data_uri
from hub.web.requests import PageRequest
from office.casework.feedback.identity import Contact
from office.casework.letters.permissions import has_permit
from office.kit.acts import run_idempotent
from office.kit.changes import Change, change
from office.kit.rendering import render
from office.public.lost_codes import operations, search
from office.public.lost_codes.search import Match
from office.public.submissions.targets import REPORTER
from office.text.privacy.reissues import IdentityCheck, count_reissues
from office.text.privacy.tables import reissues

FIELDS = ("name", "phone", "email")
LOG_ROWS = 50


def page(request: PageRequest) -> Response:
    """Show the search form and the log. On a POST, search, and reissue the chosen match's code."""
    matches, issued, error = None, None, None
    try:
        if request.form:
            matches = _search(request)
            issued = _reissue(request, matches) if "subject" in request.form else None
    except UserError as refusal:
        error = refusal
    permitted = has_permit(request.db, request.session.person)
    latest = select(reissues).order_by(reissues.c.id.desc()).limit(LOG_ROWS)
    log = request.db.execute(latest).all()
    return render(
        request,
        "lost_codes/page.html",
        refusal=error,
        typed=request.form,
        fields=FIELDS,
        proves=operations.PROVES,
        matches=matches,
        issued=issued,
        permitted=permitted,
        log=log,
        names=accounts.names(request.site.auth),
        look_up_url=f"{request.site.auth.settings.portal_url}/look-up",
    )


def _search(request: PageRequest) -> list[Match]:
    """Return the matches for the typed contact, and log the looks at them.

    Without a permit, a denouncer looks like somebody who has sent nothing.
    """
    settings = request.site.auth.settings
    wanted = Contact(**{name: request.form.get(name, "").strip() for name in FIELDS})
    if wanted == Contact():
        raise UserError("lost_codes.type_something")
    matches = search.by_sender(request.db, settings, wanted)
    if not (request.form.get("protected") and has_permit(request.db, request.session.person)):
        matches = [match for match in matches if not match.protected_writer]
    with change(request.site.office, request.acting_user, request.now) as tx:
        for match in matches:
            operations.log_look(tx, settings, match)
    return matches


def _reissue(request: PageRequest, matches: list[Match]) -> dict[str, str]:
    """Replace the code of the chosen match, and return the new one with any QR code."""
    settings, check = request.site.auth.settings, request.form.get("identity_check", "")
    match = next((found for found in matches if found.target.name == request.form["subject"]), None)
    if match is None or check not in operations.PROVES:
        raise UserError("lost_codes.not_proven")
    target = match.target

    def work(tx: Change) -> int:
        operations.reissue(tx, settings, match, IdentityCheck(check))
        return count_reissues(tx.connection, target.name)

    count = run_idempotent(request, work)
    if count != count_reissues(request.db, target.name):
        raise UserError("lost_codes.replaced_again")
    code = operations.code_or_link(request.db, settings, target)
    return {"code": code, "qr": qr_data_uri(code) if target.kind == REPORTER else ""}
