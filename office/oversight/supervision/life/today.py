"""To-dos for relations that name a resolution by a number which it no longer has."""

from collections.abc import Iterator
from functools import partial

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.decisions.record.life.renumbering import former_names, renumbered
from office.decisions.record.life.rules import LIBRARY
from office.decisions.record.resolutions.effect import Effects
from office.kit.rights.groups import OFFICE
from office.kit.today import Todo
from office.papers.outgoing.operations import State


def today(request: PageRequest) -> Iterator[Todo]:
    """Yield a to-do for each such relation, until it is removed or entered for the new number."""
    if not request.user.may(OFFICE):
        return
    if not (former := former_names(request.db)):
        return
    effects = Effects(request.db)
    targets = renumbered(effects, former)
    related = {(relation.source, relation.name) for relation in effects.relations}
    t = partial(text, request.user.language)
    for relation in effects.relations:
        target = targets.get(relation.name)
        if relation.to or not (target and relation.by and relation.by.state == State.ISSUED):
            continue
        if (relation.source, target.name) not in related:
            yield Todo(
                title=t("life.todo_relation", by=relation.by.notation, old=relation.name[0]),
                detail=t("life.renumbered", new=target.notation),
                path=f"{LIBRARY}/{relation.source}",
                act=t("registers.open"),
            )
