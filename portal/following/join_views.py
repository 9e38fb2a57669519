"""Lets a person who has seen the same problem join an existing report (a case).

The page is not cached, because it holds a new secret key for that person.
"""

import secrets

from starlette.responses import Response

from hub.errors import UserError
from hub.web.typed_text import within
from office.casework.feedback import identity
from office.casework.feedback.intake import Report
from office.casework.feedback.public import public_case
from office.casework.feedback.rules import OPEN
from office.kit.forms.fields import normalize_email, normalize_phone
from portal.following.rendering import draw, get_case, reporter_page
from portal.kit.requests import PortalRequest
from portal.receipts.cookies import remember_report


def page(request: PortalRequest, refusal: UserError | None = None) -> Response:
    """Show the form for joining a case, or redirect to the case unless it is public and open."""
    case = public_case(request.db, get_case(request.db, request.path["code"]), request.today)
    if not (case.public and case.state in OPEN):
        return request.redirect(f"/feedback/{case.code}")
    key = request.form.get("key") or secrets.token_hex(16)
    return draw(request, "join", refusal, case=case, key=key)


def join(request: PortalRequest) -> Response:
    """Add the visitor to a public case as a further reporter, and show them their own page."""
    key = request.form.get("key", "")
    case = get_case(request.db, request.path["code"])
    if not case.public:
        return page(request)
    try:
        report = Report(key=key, contact=_contact(request), language=request.language)
        request.portal.intake.join(request, case.id, report)
    except UserError as error:
        return page(request, error)
    request.portal.cache.forget(f"/feedback/{case.code}")
    reporter = identity.find_reporter_by_key(request.db, key)
    assert reporter is not None
    response = reporter_page(request, reporter, key, done="join")
    remember_report(request, response, case.code, key)
    return response


def _contact(request: PortalRequest) -> identity.Contact:
    """Read the optional contact field as a phone number or an e-mail address, or refuse it."""
    raw_value = within(request.form.get("contact", "").strip(), 254)
    contact = identity.Contact(phone=normalize_phone(raw_value), email=normalize_email(raw_value))
    if raw_value and contact == identity.Contact():
        raise UserError("following.no_contact")
    return contact
