"""To-dos: articles to finish, to correct and to approve."""

from collections import defaultdict
from collections.abc import Iterator

from sqlalchemy import select

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.kit.today import Todo
from office.public.news.permissions import APPROVERS, EDITORS
from office.public.news.queries import PATH
from office.public.news.tables import State, drafts

_OPEN = (
    select(*drafts.c["id", "state", "title", "editor"])
    .where(drafts.c.state.in_([State.PREPARED, State.REVIEW, State.RETURNED, State.OUTDATED]))
    .order_by(drafts.c.id)
)


def today(request: PageRequest) -> Iterator[Todo]:
    if not request.user.may(APPROVERS):
        return
    language, groups = request.user.language, defaultdict(list)
    for draft in request.db.execute(_OPEN):
        is_own = draft.editor == request.session.person
        if draft.state == State.REVIEW:
            groups["waiting" if is_own else "review"].append(draft)
        elif request.user.may(EDITORS) and (is_own or draft.state != State.RETURNED):
            groups[draft.state].append(draft)
    for name, group in groups.items():
        yield Todo(
            title=text(language, f"news.todo_{name}", count=len(group)),
            detail=group[0].title,
            path=f"{PATH}/{group[0].id}",
            act=text(language, "news.open"),
            waiting=name == "waiting",
        )
