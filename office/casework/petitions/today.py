"""To-dos: unfinished imports, and the overdue petitions that get no reminders."""

from collections.abc import Iterator
from functools import partial

from sqlalchemy import func, select

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.casework.petitions.importing.importer import IMPORTER
from office.casework.petitions.links import list_link, timeliness
from office.casework.petitions.permissions import KEEP
from office.casework.petitions.store import COUNTED, OWED_BY
from office.kit.rights import actor_of, may
from office.kit.today import Todo


def today(request: PageRequest) -> Iterator[Todo]:
    yield from IMPORTER.today(request)
    if not may(actor_of(request), KEEP, None):
        return
    query = select(func.count(), func.min(OWED_BY))
    late = query.where(COUNTED, timeliness(request.today)["unreminded"])
    count, due = request.db.execute(late).one()
    if count:
        t = partial(text, request.user.language)
        yield Todo(
            title=t("petitions.todo_late", count=count),
            path=list_link(timely="unreminded"),
            act=t("assignments.open_list"),
            due=due,
            backlog=True,
        )
