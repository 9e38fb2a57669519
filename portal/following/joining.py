"""Adds a person who has seen the same thing. Its page is not cached: it brings a new key."""

from __future__ import annotations

import secrets
from typing import TYPE_CHECKING

from hub.meeting.base import Refused
from office.feedback import identity
from office.feedback.public import public_case
from office.feedback.receiving import Report
from office.feedback.rules import OPEN
from office.kit.forms.fields import email_address, phone_number
from portal.following.showing import draw, found, own_page

if TYPE_CHECKING:
    from starlette.responses import Response

    from portal.kit.visit import Visit


def page(visit: Visit, refusal: Refused | None = None) -> Response:
    with visit.office.connect() as connection:
        case = public_case(connection, found(connection, visit.path["code"]), visit.today)
    if not (case.public and case.state in OPEN):
        return visit.go(f"/feedback/{case.code}")
    key = visit.form.get("key") or secrets.token_hex(16)
    return draw(visit, "join", refusal, case=case, key=key)


def join(visit: Visit) -> Response:
    key = visit.form.get("key", "")
    with visit.office.connect() as connection:
        row = found(connection, visit.path["code"])
    if not row["public"]:
        return page(visit)
    try:
        report = Report(key=key, contact=_contact(visit), language=visit.language)
        visit.portal.intake.join(visit, row["id"], report)
    except Refused as refusal:
        return page(visit, refusal)
    visit.portal.cache.forget(f"/feedback/{row['code']}")
    with visit.office.connect() as connection:
        reporter = identity.reporter_by(connection, key)
    assert reporter is not None
    return own_page(visit, reporter, key, told="join")


def _contact(visit: Visit) -> identity.Contact:
    typed = visit.form.get("contact", "").strip()[:254]
    contact = identity.Contact(phone=phone_number(typed), email=email_address(typed))
    if typed and contact == identity.Contact():
        raise Refused("following.no_contact")
    return contact
