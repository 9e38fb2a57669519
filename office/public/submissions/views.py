"""The clerk's pages for requests about personal data. They show nothing that a citizen typed."""

from msgspec.structs import replace
from sqlalchemy import case, select
from starlette.responses import Response

from hub.catalogue import text
from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.kit.changes import change
from office.kit.confirm import confirm_action
from office.kit.formats import parse_id
from office.kit.hooks import Slot
from office.kit.paging import paginate
from office.kit.registry import load_sections
from office.kit.rendering import render
from office.kit.tabular.cells import format_value
from office.public.submissions import data_requests, erasure, targets
from office.public.submissions.data_requests import PATH, DataRequest, Kind, State, get_request
from office.public.submissions.tables import erasure_requests


def index(request: PageRequest, error: UserError | None = None) -> Response:
    requests = erasure_requests.c
    waiting = requests.state == State.WAITING
    # Those that wait come first, by deadline; then the decided ones, from the newest.
    query = select(erasure_requests).order_by(
        case((waiting, requests.due)).nulls_last(), case((waiting, requests.id), else_=-requests.id)
    )
    rows, paginator = paginate(request.db, request, query)
    found = targets.load_all(request.db, (row.subject for row in rows))
    return render(
        request,
        "submissions/list.html",
        listed=[(data_requests.from_row(row), found.get(row.subject)) for row in rows],
        kinds=list(Kind),
        paginator=paginator,
        typed=request.form,
        this_day=request.today,
        refusal=error,
    )


def enter(request: PageRequest) -> Response:
    typed, settings = request.form.get("code", "")[:500], request.site.auth.settings
    try:
        with change(request.site.office, request.acting_user, request.now) as tx:
            target = targets.find(tx.connection, settings, typed, in_person=True)
            kind = data_requests.parse_kind(request.form.get("kind", ""))
            id = data_requests.ask(tx, target, kind, in_person=True)
    except UserError as error:
        return index(request, error)
    return request.redirect(f"{PATH}/{id}")


def detail(request: PageRequest) -> Response:
    """Show a request. For a waiting erasure, preview what would be erased and what would stay."""
    data_request = data_requests.get(request.db, parse_id(request.path["id"]))
    target = targets.load(request.db, data_request.subject)
    kept, obstacle, sections = data_request.kept, None, []
    if target and data_request.state == State.WAITING:
        sections = load_sections(request, Slot.ERASURE, target.name)
        try:
            kept = erasure.preview(request, target) if data_request.kind is Kind.ERASURE else []
        except UserError as error:
            obstacle = error
    return render(
        request,
        "submissions/request.html",
        200,  # the obstacle is only announced
        row=replace(data_request, kept=kept),
        target=target,
        sections=sections,
        this_day=request.today,
        refusal=obstacle,
    )


def erase(request: PageRequest) -> Response:
    data_request, settings = get_request(request), request.site.auth.settings
    if data_request.kind is not Kind.ERASURE:
        raise NotFound
    return confirm_action(
        request,
        "submissions.erase",
        _title(request, data_request),
        lambda tx, _: erasure.carry_out(tx, settings, data_request.id),
        needs_reason=False,
    )


def refuse(request: PageRequest) -> Response:
    data_request, settings = get_request(request), request.site.auth.settings
    return confirm_action(
        request,
        "submissions.refuse",
        _title(request, data_request),
        lambda tx, why: data_requests.decide(
            tx, settings, data_request.id, State.REFUSED, reason=why
        ),
    )


def reply(request: PageRequest) -> Response:
    data_request = get_request(request)
    with change(request.site.office, request.acting_user, request.now) as tx:
        data_requests.reply(tx, request.site.auth.settings, data_request.id)
    return request.redirect(f"{PATH}/{data_request.id}")


def extend(request: PageRequest) -> Response:
    data_request, settings = get_request(request), request.site.auth.settings
    due = format_value(data_requests.extended_due(request.db, data_request))
    about = _title(request, data_request)
    if data_request.can_extend(request.today):
        about = text(request.user.language, "submissions.extend_to", request=about, day=due)
    return confirm_action(
        request,
        "submissions.extend",
        about,
        lambda tx, reason: data_requests.extend(tx, settings, data_request.id, reason),
    )


def _title(request: PageRequest, data_request: DataRequest) -> str:
    return text(
        request.user.language, f"submissions.request_{data_request.kind}", number=data_request.id
    )
