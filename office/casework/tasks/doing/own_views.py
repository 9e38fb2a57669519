"""The tasks that a delegate owes, as My work lists them for a card and PIN."""

from starlette.responses import Response

from hub.web.requests import PageRequest
from office.casework.tasks.doing.lists import own_tasks
from office.kit.rendering import render


def index(request: PageRequest) -> Response:
    lists = {view: own_tasks(request, view) for view in ("owed", "waiting", "finished")}
    return render(request, "doing/own.html", lists=lists, today=request.today)
