"""Choose the workspace of a request, and open the shared pages to the delegation's members.

The council and the delegation use the same pages, and each row belongs to one of them.
"""

import re
from typing import Any

from msgspec.structs import replace
from sqlalchemy import BindParameter, Connection, Select, bindparam, case, literal, select
from starlette.responses import Response

from hub.auth.posts import DELEGATION_POSTS, PostRole
from hub.errors import NotFound
from hub.web.access import Allowed, InAnySession
from hub.web.requests import PageRequest
from hub.web.users import Cookie, cookie_name
from office.casework.letters.papers import SUBJECT as LETTER_STEP
from office.casework.letters.tables import letters, steps
from office.casework.petitions.report.editions import rounds_by_fingerprint
from office.casework.petitions.rules import LETTER_PAPER, REPORT_PAPER
from office.casework.petitions.sending.tables import choices
from office.casework.petitions.tables import meetings, petitions
from office.casework.tasks.giving.tables import instructions
from office.casework.tasks.tables import tasks
from office.kit.council.workspace import (
    COUNCIL_WORK,
    DELEGATION_WORK,
    call_in_workspace,
)
from office.kit.formats import parse_id
from office.kit.navigation import is_outside
from office.kit.registry import shared_routes
from office.kit.slice import Handler, Page
from office.kit.subjects import Subject
from office.kit.workspaces import (
    preferred_workspace,
    serves_delegation,
    workspaces_at,
)
from office.oversight.supervision.tables import supervisions
from office.oversight.supervision.visits.tables import visits
from office.papers.outgoing.issuers import Issuer
from office.papers.outgoing.series import DELEGATION
from office.papers.outgoing.tables import outgoing
from office.papers.paperwork.drafts import PATH as PAPERS_PATH

REMEMBERED_SECONDS = 12 * 3600
OWN_PAGES = ("/office/delegation", "/office/bills")
# Whoever owes or attends something sees it for both bodies. These pages check that themselves.
PERSONAL_PAGES = (
    "/office/answers",
    "/office/work",
    "/office/voter-meetings/hosting",
    "/my/",
    "/answer/",
    "/task/",
)
COUNCIL_PAGES = ("/office/centre/ratings", "/office/letters/looks", "/office/letters/permits")
# These list both bodies' work. Coming back to them ends a visit to the other body.
STARTING_PAGES = ("/office", "/office/search")
# Members have the pages that a committee's members have, and read letters as the chair does.
LETTER_PAGES = re.compile(r"/office/letters(/export|/figures|/\{id\}(/(papers|scans)/.+)?)?")

_ID: BindParameter[int] = bindparam("id", 0)
_PETITION = select(petitions.c.workspace).filter_by(id=_ID)
_MEETING = select(meetings.c.workspace).filter_by(id=_ID)
_SUPERVISION = select(supervisions.c.workspace).filter_by(id=_ID)
_VISIT = select(supervisions.c.workspace).join(visits).where(visits.c.id == _ID)
_TASK = select(tasks.c.workspace).filter_by(id=_ID)
_ISSUER = case((outgoing.c.series.startswith(DELEGATION), DELEGATION_WORK), else_=COUNCIL_WORK)
_EDITION = select(_ISSUER).where(outgoing.c.id == _ID)
# By the part of a route before `/{id}`.
ROWS: dict[str, Select[Any]] = {
    "/office/petitions": _PETITION,
    "/office/petitions/sending/new/{kind}": _PETITION,
    "/office/petitions/sending": _EDITION,
    "/office/answers": _PETITION,
    "/answer/{key}": _PETITION,
    "/office/voter-meetings": _MEETING,
    "/office/voter-meetings/typing": _MEETING,
    "/my/meetings": _MEETING,
    "/office/incoming": select(literal(COUNCIL_WORK)),
    "/office/letters": select(letters.c.workspace).filter_by(id=_ID),
    "/office/letters/writers": select(letters.c.workspace).filter_by(writer=_ID),
    "/office/supervision": _SUPERVISION,
    "/office/supervision/visits": _VISIT,
    "/my/visits": _VISIT,
    "/office/tasks": _TASK,
    "/office/work": _TASK,
    "/my/tasks": _TASK,
}
SUBJECTS = {
    "petition": _PETITION,
    "conclusion": _SUPERVISION,
    "outline": _SUPERVISION,
    "instruction": select(instructions.c.workspace).filter_by(id=_ID),
}
# By the prefix of a paper's subject, whose key begins with the row's id.
PAPERS: dict[str, Select[Any]] = {
    "bill": select(literal(DELEGATION_WORK)),
    "correction": _EDITION,
    "escalation": _TASK,
    LETTER_STEP: select(letters.c.workspace).join(steps).where(steps.c.id == _ID),
    LETTER_PAPER: select(choices.c.workspace).filter_by(id=_ID),
    "supervision": _SUPERVISION,
    "voter-meeting": _MEETING,
}


def allowed_at(page: Page) -> Allowed:
    """Return a page's roles, with the delegation's posts if it shows them their own work."""
    allowed = page.allowed
    if isinstance(allowed, InAnySession) and page.path.startswith("/office/signing"):
        return InAnySession(allowed | {PostRole.DELEGATION_HEAD})
    if not isinstance(allowed, frozenset) or page.path not in shared_routes():
        return allowed
    if page.path.startswith(("/office/answers", "/office/centre")):
        return allowed
    if PostRole.COMMITTEE_MEMBER in allowed or LETTER_PAGES.fullmatch(page.path):
        return type(allowed)(allowed | DELEGATION_POSTS)
    return allowed


def serve_in_workspace(page: Page, handler: Handler, request: PageRequest) -> Response:
    """Run a handler in the council's or the delegation's workspace.

    In the latter, the delegation's name replaces the council's.
    """
    if _choose(page, request) == COUNCIL_WORK:
        return handler(request)
    letterhead = Issuer(DELEGATION, "", request.site.council()).letterhead
    request = replace(request, site=replace(request.site, council=lambda: letterhead))
    return call_in_workspace(DELEGATION_WORK, handler, request)


def _choose(page: Page, request: PageRequest) -> str:
    """Return the workspace of a request, and remember it. Raise NotFound if it is not the user's.

    On a shared page, the rows that the URL names decide first, then the form or the query, and then
    the user's preference.
    """
    if page.path.startswith(OWN_PAGES):
        if not serves_delegation(request):
            raise NotFound
        return DELEGATION_WORK
    if page.path in STARTING_PAGES:
        _remember(request, request.user.menu_workspace or COUNCIL_WORK)
    if page.path not in shared_routes() or page.path in COUNCIL_PAGES:
        return COUNCIL_WORK
    fixed = _workspace_of_rows(page, request)
    if page.path.startswith(PERSONAL_PAGES) or _speaks_for_voters(page, request):
        return fixed or COUNCIL_WORK
    offered = workspaces_at(request, request.user.path)
    # A form names its workspace, because another tab may have changed the cookie since.
    chosen = fixed or request.form.get("workspace") or request.query.get("workspace")
    chosen = chosen or preferred_workspace(request, request.user.path)
    if chosen not in offered:
        raise NotFound
    if DELEGATION_WORK in offered:
        others = [] if fixed or request.path else [name for name in offered if name != chosen]
        request.user.workspaces = (chosen, *others)
        _remember(request, chosen)
        if "switch" in request.query and not request.form:
            request.user.menu_workspace = chosen
            _set_cookie(request, "menu-workspace", chosen)
    return chosen


def _speaks_for_voters(page: Page, request: PageRequest) -> bool:
    """Return whether somebody from outside the office confirms an answer for the voters."""
    return page.path == "/office/petitions/{id}/confirm" and is_outside(request)


def _remember(request: PageRequest, workspace: str) -> None:
    """Store the workspace in a cookie, so that links which name none stay in it."""
    if workspace != (request.user.workspace or COUNCIL_WORK):
        _set_cookie(request, "workspace", workspace)


def _set_cookie(request: PageRequest, name: str, workspace: str) -> None:
    name = cookie_name(request.site, name)
    request.user.cookies.append(Cookie(name=name, value=workspace, seconds=REMEMBERED_SECONDS))


def workspace_of_subject(connection: Connection, key: str) -> str:
    subject = Subject.parse(key)
    if subject.kind not in SUBJECTS:
        return COUNCIL_WORK
    return connection.scalar(SUBJECTS[subject.kind], {"id": subject.part_key.id}) or COUNCIL_WORK


def _workspace_of_rows(page: Page, request: PageRequest) -> str | None:
    """Return the workspace of the rows that a request names. Refuse rows of both bodies."""
    if page.path.startswith(f"{PAPERS_PATH}/"):
        return _workspace_of_paper(request)
    prefix, has_id, _ = page.path.partition("/{id}")
    named = []
    if has_id:
        keys = (key for key in ("id", "other") if key in request.path)
        named = [(ROWS[prefix], parse_id(request.path[key])) for key in keys]
    elif page.path == "/office/tasks/new" and request.query.get("subject"):
        subject = Subject.parse(request.query["subject"])
        if subject.kind not in SUBJECTS:
            return COUNCIL_WORK
        named = [(SUBJECTS[subject.kind], subject.part_key.id)]
    if not named:
        return None
    found = {request.db.scalar(query, {"id": id}) for query, id in named} - {None}
    if len(found) > 1:
        raise NotFound
    return next(iter(found), None)


def _workspace_of_paper(request: PageRequest) -> str:
    """Return the workspace of a paper's matter, or else of its editions, or else the council's."""
    subject, found = Subject(request.path["kind"], request.path["key"]), None
    if subject.kind in PAPERS:
        found = request.db.scalar(PAPERS[subject.kind], {"id": subject.part_key.id})
    elif subject.kind == REPORT_PAPER:
        rounds = call_in_workspace(DELEGATION_WORK, rounds_by_fingerprint, request.db)
        fingerprint = subject.key.partition(":")[0]
        found = DELEGATION_WORK if fingerprint in rounds else None
    editions = select(_ISSUER).where(outgoing.c.subject == str(subject))
    return found or request.db.scalar(editions) or COUNCIL_WORK
