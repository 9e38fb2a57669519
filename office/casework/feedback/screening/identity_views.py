"""Shows a reporter's identity to staff who give a reason, and lists every such look."""

from sqlalchemy import false, select
from starlette.responses import Response

from hub.auth import accounts
from hub.auth.posts import PostRole
from hub.errors import UserError
from hub.web.rendering import format_timestamp
from hub.web.requests import PageRequest
from office.casework.feedback import identity, store
from office.casework.feedback.permissions import SCREEN
from office.casework.feedback.rules import code_in, format_code
from office.casework.feedback.screening.queries import ReporterTexts, get_permitted_case
from office.casework.feedback.tables import cases, looks
from office.casework.letters.identity import REASON
from office.casework.letters.oversight import look_filters
from office.casework.letters.permissions import REVIEW
from office.kit.changes import change
from office.kit.formats import parse_id
from office.kit.log_export import export_log
from office.kit.paging import paginate
from office.kit.periods import Period
from office.kit.rendering import render
from office.kit.tabular.cells import tidy
from office.text.privacy.detection import mask_everybody
from office.text.privacy.reporters import writer_in

OVERSEERS = REVIEW.allowed | {PostRole.OFFICE_HEAD}
PAGE_SIZE = 100
LOOKS = select(looks, cases.c.code).join_from(looks, cases).order_by(looks.c.id.desc())
EXPORTED = (looks.c.at, looks.c.person, cases.c.code, looks.c.reason)
HEADINGS = ("letters.looks_when", "letters.looks_who", "screening.code", "letters.reason")


def contact(request: PageRequest) -> Response:
    """Ask for a reason, then show a case's contacts. Even a repeated form is logged as a look."""
    contacts, error = None, None
    try:
        contacts = _look(request) if request.form else None
    except UserError as refused:
        error = refused
    case = get_permitted_case(request.db, request, SCREEN)
    seen = request.db.execute(LOOKS.where(looks.c.feedback == case.id).limit(PAGE_SIZE)).all()
    reporter_texts = (
        None if contacts is None else ReporterTexts(request.db, request, case.id, whole=True)
    )
    values: dict[str, object] = {"case": case, "looks": seen, "voices": reporter_texts}
    values |= {"contacts": contacts, "typed": request.form.get("reason", ""), "refusal": error}
    names = accounts.names(request.site.auth)
    return render(request, "screening/contact.html", names=names, **values)


def _look(request: PageRequest) -> list[identity.Contact]:
    """Record a look, and return the case's contacts.

    Leaders read the reasons, so the reporters and all other names and numbers are masked in it.
    """
    if len(reason := tidy(request.form.get("reason", ""))) not in REASON:
        raise UserError("letters.reason_needed", least=REASON[0], most=REASON[-1])
    settings = request.site.auth.settings
    with change(request.site.office, request.acting_user, request.now) as tx:
        case_id = get_permitted_case(tx.connection, request, SCREEN).id
        names = []
        for reporter in store.list_reporters(tx.connection, case_id):
            names.append(identity.contact_of(tx.connection, settings, reporter).name)
            names.append(writer_in(reporter.said).name)
        masked_reason = mask_everybody(reason, "\n".join(filter(None, names)))
        return identity.look(tx, settings, case_id, masked_reason)


def list_looks(request: PageRequest) -> Response:
    filters = look_filters(request, ("person", "code", "from", "to"))
    names = accounts.names(request.site.auth)
    try:
        query, error = LOOKS.where(*Period.parse(filters).conditions(looks.c.at)), None
    except UserError as unreadable_day:
        query, error = LOOKS.where(false()), unreadable_day
    if "person" in filters:
        query = query.where(looks.c.person == filters["person"])
    if "code" in filters:
        query = query.where(cases.c.code == code_in(filters["code"]))
    if "export" in request.query and not error:
        exported = [
            [format_timestamp(at), names.get(person, person), format_code(code), reason]
            for at, person, code, reason in request.db.execute(query.with_only_columns(*EXPORTED))
        ]
        return export_log(request, "screening.looks", HEADINGS, exported)
    if before := parse_id(request.query.get("before", "")):
        query = query.where(looks.c.id < before)
    rows, paginator = paginate(request.db, request, query, PAGE_SIZE)
    values = {"looks": rows, "paginator": paginator, "narrowed": filters, "refusal": error}
    return render(request, "screening/looks.html", 200, names=names, **values)
