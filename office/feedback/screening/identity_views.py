"""Shows who reported, for a reason, and the record of every such look."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import false, select

from hub.auth import accounts
from hub.auth.posts import PostRole
from hub.errors import UserError
from hub.web.rendering import format_timestamp
from office.feedback import identity
from office.feedback.permissions import SCREEN
from office.feedback.rules import code_in, format_code
from office.feedback.screening.queries import Voices, get_case
from office.feedback.tables import cases, looks, reporters
from office.kit.changes import change
from office.kit.formats import parse_id
from office.kit.log_export import export_log
from office.kit.paging import paginate
from office.kit.periods import Period
from office.kit.rendering import render
from office.kit.tables.cells import tidy
from office.letters.identity import REASON
from office.letters.oversight import look_filters
from office.letters.permissions import REVIEW
from office.privacy.reporters import extract_reporter_name, mask_personal_data

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.requests import PageRequest

OVERSEERS = REVIEW.allowed | {PostRole.OFFICE_HEAD}
A_PAGE = 100
LOOKS = select(looks, cases.c.code).join_from(looks, cases).order_by(looks.c.id.desc())
EXPORTED = (looks.c.at, looks.c.person, cases.c.code, looks.c.reason)
HEADINGS = ("letters.looks_when", "letters.looks_who", "screening.code", "letters.reason")


def contact(request: PageRequest) -> Response:
    """Every sending is a look, also the same form a second time."""
    contacts, error = None, None
    try:
        contacts = _look(request) if request.form else None
    except UserError as refused:
        error = refused
    with request.site.office.connect() as connection:
        case = get_case(connection, request, SCREEN)
        seen = connection.execute(LOOKS.where(looks.c.feedback == case["id"]).limit(A_PAGE)).all()
        voices = None if contacts is None else Voices(connection, request, case["id"], whole=True)
    values: dict[str, object] = {"case": case, "looks": seen, "voices": voices}
    values |= {"contacts": contacts, "typed": request.form.get("reason", ""), "refusal": error}
    names = accounts.names(request.site.auth)
    return render(request, "screening/contact.html", names=names, **values)


def _look(request: PageRequest) -> list[identity.Contact]:
    """Leaders read the reasons, so a reason keeps no name or number of the reporter."""
    if len(reason := tidy(request.form.get("reason", ""))) not in REASON:
        raise UserError("letters.reason_needed", least=REASON[0], most=REASON[-1])
    settings = request.site.auth.settings
    with change(request.site.office, request.acting_user, request.now) as tx:
        case = get_case(tx.connection, request, SCREEN)["id"]
        given = tx.connection.execute(select(reporters).filter_by(feedback=case)).mappings()
        told = (
            (
                identity.contact_of(tx.connection, settings, row).name,
                extract_reporter_name(row["said"]),
            )
            for row in given.all()
        )
        names = "\n".join(name for both in told for name in both if name)
        return identity.look(tx, settings, case, mask_personal_data(reason, names))


def every(request: PageRequest) -> Response:
    narrowed = look_filters(request, ("person", "code", "from", "to"))
    names = accounts.names(request.site.auth)
    try:
        query, error = LOOKS.where(*Period.parse(narrowed).conditions(looks.c.at)), None
    except UserError as unreadable_day:
        query, error = LOOKS.where(false()), unreadable_day
    if "person" in narrowed:
        query = query.where(looks.c.person == narrowed["person"])
    if "code" in narrowed:
        query = query.where(cases.c.code == code_in(narrowed["code"]))
    if "export" in request.query and not error:
        with request.site.office.connect() as connection:
            exported = [
                [format_timestamp(at), names.get(person, person), format_code(code), reason]
                for at, person, code, reason in connection.execute(
                    query.with_only_columns(*EXPORTED)
                )
            ]
        return export_log(request, "screening.looks", HEADINGS, exported)
    if before := parse_id(request.query.get("before", "")):
        query = query.where(looks.c.id < before)
    with request.site.office.connect() as connection:
        rows, paginator = paginate(connection, request, query, A_PAGE)
    values = {"looks": rows, "paginator": paginator, "narrowed": narrowed, "refusal": error}
    return render(request, "screening/looks.html", 200, names=names, **values)
