"""What waits for an evaluator and for a place, in the navigation and on "Việc hôm nay"."""

from collections.abc import Iterator
from functools import partial

from sqlalchemy import func, select

from hub.catalogue import text
from hub.clock import hall_time
from hub.web.asking import Ask
from office.kit.rights import actor_of
from office.kit.today import Todo
from office.petitions.evaluation import confirming, judging, pile
from office.petitions.evaluation.rights import COMMUNES, spoken_by
from office.petitions.evaluation.tables import voices
from office.petitions.rights import EVALUATE, GROUPS


def to_judge(ask: Ask) -> int:
    """Count the answers to evaluate, as the list does. Today lists second looks separately."""
    return _piles(ask).get("new", 0)


def to_confirm(ask: Ask) -> int:
    actor = actor_of(ask)
    if not any(post.role in COMMUNES | GROUPS for post in actor.posts):
        return 0
    asked = select(func.count(voices.c.petition.distinct())).select_from(confirming.TOLD)
    with ask.site.office.connect() as connection:
        own = confirming.OPEN, confirming.STANDS, spoken_by(actor)
        return connection.scalar(asked.where(*own)) or 0


def today(ask: Ask) -> Iterator[Todo]:
    say = partial(text, ask.here.language)
    for reason, count in _piles(ask).items():
        if count:
            title, path = (
                say(f"evaluation.todo_{reason}", count=count),
                f"{judging.PATH}?only={reason}",
            )
            yield Todo(title=title, path=path, act=say("evaluation.todo_act"))
    if count := to_confirm(ask):
        title = say("evaluation.todo_asked", count=count)
        yield Todo(title=title, path=confirming.PATH, act=say("evaluation.todo_say"))


def _piles(ask: Ask) -> dict[str, int]:
    actor = actor_of(ask)
    if not EVALUATE.allowed & {*actor.roles, *(post.role for post in actor.posts)}:
        return {}
    with ask.site.office.connect() as connection:
        return pile.counts(connection, actor, hall_time(ask.now).date())
