"""What waits for a delegate, as a page and for the tablet."""

from starlette.responses import Response

from hub.meeting.people import Role
from hub.web.asking import Ask
from office.documents.shelf.answers import as_json
from office.kit.registry import slices
from office.kit.rendering import show
from office.kit.today import Todo

MY = "/my"
DELEGATES = frozenset({Role.DELEGATE})


def front(ask: Ask) -> Response:
    return show(ask, "members/front.html", todos=_todos(ask))


def waiting(ask: Ask) -> Response:
    return as_json([{"title": one.title, "path": one.path, "act": one.act} for one in _todos(ask)])


def _todos(ask: Ask) -> list[Todo]:
    """Return what slices with pages for delegates put on "Việc hôm nay" for those pages."""
    theirs = (one for one in slices() if any(page.path.startswith(MY) for page in one.pages))
    parts = (part for one in theirs if one.today for part in one.today(ask))
    return [part for part in parts if isinstance(part, Todo) and part.path.startswith(MY)]
