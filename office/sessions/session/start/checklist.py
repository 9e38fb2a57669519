"""Gathers a session's checklist from its own state and from the office's packages (slices)."""

import logging
from functools import partial
from typing import NamedTuple

from sqlalchemy.exc import SQLAlchemyError

from hub.auth import accounts, desks
from hub.auth import sessions as signed_in
from hub.catalogue import text
from hub.meeting.base import HALL
from hub.meeting.kinds import Stage
from hub.meeting.people import Role
from hub.web.requests import PageRequest
from office.kit.registry import implementations_of
from office.sessions.session.access import SessionContext
from office.sessions.session.clerks import without_ended_staff
from office.sessions.session.start.hooks import CHECKLIST, ChecklistItem, Phase
from office.sessions.session.start.rules import (
    Step,
    checklist,
    desk_step,
    is_archived,
    next_item,
    staff_steps,
)

log = logging.getLogger(__name__)

IN_THE_HALL = frozenset({"cards", "displays", "chair", "desk"})


class Checklist(NamedTuple):
    before: list[ChecklistItem]
    after: list[ChecklistItem]  # from the opening to the archive
    next: ChecklistItem | None
    archived: bool
    failed: bool  # the slices' lines could not be read

    @property
    def is_prepared(self) -> bool:
        """Whether every line before the sitting is done, also those that are never proposed."""
        return not self.failed and all(item.done for item in self.before)


def load_checklist(request: PageRequest, context: SessionContext) -> Checklist:
    items = [item_of(request, context, step) for step in steps_of(request, context)]
    items.append(_sitting_item(request, context))
    hooks = implementations_of(CHECKLIST)
    failed = False
    try:
        items += [item for hook in hooks for item in hook(request, context)]
    except SQLAlchemyError:  # this page leads to the desk, which needs no office database
        log.warning("a slice could not add to the checklist", exc_info=True)
        failed = True
    items.sort(key=lambda item: item.phase)
    return Checklist(
        before=[item for item in items if item.phase < Phase.SITTING],
        after=[item for item in items if item.phase >= Phase.SITTING],
        next=next_item(context.meeting, items),
        archived=is_archived(items),
        failed=failed,
    )


def steps_of(request: PageRequest, context: SessionContext) -> tuple[Step, ...]:
    auth = request.site.auth
    known = {account.person: account for account in accounts.list_accounts(auth)}
    displays = len(signed_in.display_tokens(auth, request.now))
    chair = context.meeting.rooms[HALL].presiding or ""
    opened_on = desks.opened_on(auth, chair, context.number, request.now)
    last = desk_step(context.meeting, context.path, known, len(desks.list_desks(auth)), opened_on)
    clerk = request.session.person if Role.CLERK in context.roles else None
    staffed = without_ended_staff(request, context.number, context.meeting)
    steps = (
        *checklist(context.meeting, context.path, known, displays),
        *staff_steps(staffed, context.path, clerk),
        last,
    )
    return tuple(sorted(steps, key=_phase))


def item_of(request: PageRequest, context: SessionContext, step: Step) -> ChecklistItem:
    t = partial(text, request.user.language)
    path = step.path
    if path == "/office/import":  # a plan is imported again only until the session opens
        planned = context.meeting.session.stage is Stage.PLANNED
        path = f"{path}?session={context.number}" if planned else context.path
    return ChecklistItem(
        phase=_phase(step),
        title=t(f"office.step_{step.key}"),
        detail=t(
            f"office.step_{step.key}_{step.how}",
            name=step.name,
            mark=step.mark,
            count=step.count,
            whole=step.whole,
        ),
        act=t(f"office.step_{step.key}_go"),
        path=path,
        done=step.done,
        progress=(step.count, step.whole),
    )


def _phase(step: Step) -> Phase:
    return Phase.HALL if step.key in IN_THE_HALL else Phase.PLAN


def _sitting_item(request: PageRequest, context: SessionContext) -> ChecklistItem:
    t = partial(text, request.user.language)
    stage = context.meeting.session.stage
    return ChecklistItem(
        phase=Phase.SITTING,
        title=t("start.hold"),
        detail=t(f"office.stage_{stage}"),
        act=t("office.to_desk"),
        path=f"/desk?session={context.number}",
        done=stage is Stage.CLOSED,
    )
