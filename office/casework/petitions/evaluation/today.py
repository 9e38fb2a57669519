"""What waits for an evaluator and for a place, in the navigation and on "Việc hôm nay"."""

from collections.abc import Iterator
from functools import partial

from sqlalchemy import func, select

from hub.catalogue import text
from hub.clock import localtime
from hub.web.requests import PageRequest
from office.casework.petitions.evaluation import confirmation_views, queue, views
from office.casework.petitions.evaluation.permissions import COMMUNES, represented_by
from office.casework.petitions.evaluation.tables import voices
from office.casework.petitions.permissions import EVALUATE
from office.kit.rights import actor_of
from office.kit.rights.groups import GROUPS
from office.kit.today import Todo


def count_to_evaluate(request: PageRequest) -> int:
    """Count the new answers to evaluate. Petitions that need a second evaluation are left out."""
    return _count_waiting(request).get("new", 0)


def count_to_confirm(request: PageRequest) -> int:
    actor = actor_of(request)
    if not any(post.role in COMMUNES | GROUPS for post in actor.posts):
        return 0
    query = select(func.count(voices.c.petition.distinct())).select_from(
        confirmation_views.VOICES_WITH_PETITION
    )
    conditions = (
        confirmation_views.OPEN,
        confirmation_views.STILL_EVALUATED,
        represented_by(actor),
    )
    return request.db.scalar(query.where(*conditions)) or 0


def today(request: PageRequest) -> Iterator[Todo]:
    t = partial(text, request.user.language)
    if counts := {reason: count for reason, count in _count_waiting(request).items() if count}:
        deadlines = queue.deadlines(request.db, actor_of(request), request.today)
        for reason, count in counts.items():
            yield Todo(
                title=t(f"evaluation.todo_{reason}", count=count),
                path=f"{views.PATH}?only={reason}",
                act=t("evaluation.todo_act"),
                due=deadlines.get(reason),
            )
    if count := count_to_confirm(request):
        title = t("evaluation.todo_asked", count=count)
        yield Todo(title=title, path=confirmation_views.PATH, act=t("evaluation.todo_say"))


def _count_waiting(request: PageRequest) -> dict[str, int]:
    actor = actor_of(request)
    if not EVALUATE.allowed & {*actor.roles, *(post.role for post in actor.posts)}:
        return {}
    return queue.counts(request.db, actor, localtime(request.now).date())
