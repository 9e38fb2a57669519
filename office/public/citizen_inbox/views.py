"""The list of the inbox, its switch, and its lines on other pages."""

import re
from collections.abc import Iterator

from sqlalchemy import Connection, func, select
from starlette.responses import Response

from hub.catalogue import text
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.casework.feedback import store as cases
from office.casework.feedback.rules import code_in
from office.casework.letters import store as letters
from office.casework.petitions import store as petitions
from office.kit.changes import change
from office.kit.council.profile import LOOK_PAGE, MODULES_SECTION, module_on
from office.kit.paging import paginate
from office.kit.rendering import render
from office.kit.rights import actor_of, may
from office.kit.rights.groups import OFFICE_ONLY
from office.kit.subjects import Subject
from office.kit.today import Todo
from office.public.citizen_inbox import operations, origins, queries
from office.public.citizen_inbox.rules import PATH, Kind, State
from office.public.citizen_inbox.tables import ReceivedItem, items
from office.public.citizen_inbox.trail import follow_case, follow_submission
from office.public.publishing.look.public import look_of
from office.public.submissions import store
from office.public.submissions.codes import submission_in


def index(request: PageRequest, error: UserError | None = None) -> Response:
    """List the waiting items, oldest first, or the finished ones, newest first."""
    done = request.query.get("view") == "done"
    query = queries.ITEMS.where(~queries.WAITING if done else queries.WAITING)
    query = query.order_by(items.c.id.desc() if done else items.c.id)
    rows, paginator = paginate(request.db, request, query, path=PATH)
    values = {
        "waiting": queries.count_waiting(request.db),
        "switched_on": queries.takes_submissions(request.db),
        "lacking": list(_lacking(request.db)),
    }
    listed = [(item, _excerpt(request, item)) for item in map(ReceivedItem.from_row, rows)]
    values["delivered"] = "delivered" in request.query
    shown = {"rows": listed, "refusal": error, "code": request.form.get("code", "")}
    return render(
        request, "citizen_inbox/list.html", **shown, done=done, paginator=paginator, **values
    )


def _lacking(connection: Connection) -> Iterator[tuple[str, str, str]]:
    """Yield what citizens would miss, and the title and path of the page that mends it."""
    for module in ("petitions", "letters"):
        if not module_on(module):
            yield f"citizen_inbox.lacks_{module}", "profile.modules", MODULES_SECTION
    if not look_of(connection).address:
        yield "citizen_inbox.lacks_address", "look.title", LOOK_PAGE


def find(request: PageRequest) -> Response:
    """Go to the matter behind a code. It is posted, to keep it out of the browser's history."""
    digits = re.sub("[^0-9]", "", request.form.get("code", ""))
    path = _path_of_code(request, digits)
    if path is None:
        return index(request, UserError("citizen_inbox.unknown_code"))
    return request.redirect(path)


def _path_of_code(request: PageRequest, digits: str) -> str | None:
    if case := cases.find_by_code(request.db, code_in(digits)):
        trail = follow_case(request.db, case.id)
    else:
        submission = submission_in(request.db, request.site.auth.settings, digits)
        item = queries.find(request.db, submission)
        if item and item.state != State.DELIVERED:
            return f"{PATH}/{item.id}"
        trail = follow_submission(request.db, submission)
    if trail.letters:
        return f"{letters.PATH}/{trail.letters[0].id}"
    if trail.petitions:
        return f"{petitions.PATH}/{trail.petitions[0].id}"
    return f"{cases.PATH}/{trail.case.id}" if trail.case else None


def _excerpt(request: PageRequest, item: ReceivedItem) -> str:
    """Return a waiting item's text for the list, or "" for a denunciation.

    An item that has left the inbox gets none either, since it may have become a denunciation.
    """
    if item.state != State.WAITING or item.kind == Kind.DENUNCIATION:
        return ""
    return store.unseal(store.key_of(request.site.auth.settings), item.content).text


def switch(request: PageRequest) -> Response:
    with change(request.site.office, request.acting_user, request.now) as tx:
        operations.set_switch(tx, on=request.form.get("switch") == "on")
    return request.redirect(PATH)


def count_waiting(request: PageRequest) -> int:
    return queries.count_waiting(request.db)


def today(request: PageRequest) -> Iterator[Todo]:
    if may(actor_of(request), OFFICE_ONLY, None) and (count := count_waiting(request)):
        language = request.user.language
        title = text(language, "citizen_inbox.todo", count=count)
        due = queries.earliest_deadline(request.db)
        yield Todo(title=title, path=PATH, act=text(language, "citizen_inbox.open_list"), due=due)


def origin_of(request: PageRequest, subject: str) -> int | None:
    """Return the id of the submission behind `subject`, such as `petition:12`, or None.

    The subject is a petition, a letter or a case. Only the office's staff get an id.
    """
    if not may(actor_of(request), OFFICE_ONLY, None):
        return None
    parsed = Subject.parse(subject)
    kind, id = parsed.kind, parsed.id
    if kind == "case":
        made = items.c.feedback == id
    elif kind == "petition":
        made = items.c.id.in_(origins.of_petition(request.db, id).submissions)
    else:
        own = origins.of_letter(request.db, id, merged=False).submissions
        made = items.c.id.in_(own or origins.of_letter(request.db, id, merged=True).submissions)
    first = select(func.min(items.c.id)).where(made, items.c.state == State.ENTERED)
    submission: int | None = request.db.scalar(first)
    return submission
