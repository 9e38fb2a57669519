"""The next session's to-dos and panel on the office's first page ("Việc hôm nay")."""

from collections import Counter
from collections.abc import Iterator
from functools import partial

from hub.catalogue import text
from hub.clock import localtime
from hub.meeting.agenda.next_items import items_as_shown
from hub.meeting.kinds import Stage
from hub.web.requests import PageRequest
from office.kit.formats import format_weekday
from office.kit.roles import OFFICE, ORGANIZERS
from office.kit.text import capfirst
from office.kit.today import Panel, Todo
from office.sessions.session.access import SessionContext, get_next_session
from office.sessions.session.start.checklist import item_of, steps_of
from office.sessions.session.start.rules import Step, day_and_hour, is_preparing, needed_by


def today(request: PageRequest) -> Iterator[Todo | Panel]:
    context, t = get_next_session(request), partial(text, request.user.language)
    if context is None:
        title, detail = t("start.first"), t("office.no_sessions")
        yield Todo(
            title=title,
            detail=detail,
            path="/office/next-session",
            act=t("office.make_session"),
            urgent=True,
        )
    elif context.roles & OFFICE:
        over = context.meeting.session.stage is Stage.CLOSED
        steps = steps_of(request, context) if is_preparing(context.meeting) else ()
        yield _panel(request, context)
        yield from (_step(request, context, step) for step in steps if _is_left(context, step))
        yield from () if over else _sittings(request, context)


def _is_left(context: SessionContext, step: Step) -> bool:
    keepers = OFFICE if step.key in ("displays", "desk") else ORGANIZERS
    return not step.done and bool(context.roles & keepers)


def _step(request: PageRequest, context: SessionContext, step: Step) -> Todo:
    t = partial(text, request.user.language)
    item = item_of(request, context, step)
    waiting = step.how == "waiting"
    due, hour = day_and_hour(needed_by(context.meeting))
    return Todo(
        title=t("start.wait_chair" if waiting else f"start.do_{step.key}"),
        detail=capfirst(item.detail),
        path=item.path,
        act=item.act,
        due=due,
        hour=hour,
        waiting=waiting,
    )


def _sittings(request: PageRequest, context: SessionContext) -> Iterator[Todo]:
    t = partial(text, request.user.language)
    for sitting in context.meeting.sittings.values():
        due, hour = day_and_hour(sitting.starts)
        if sitting.stage is Stage.PLANNED and due and due >= localtime(request.now).date():
            title, action = t("start.serve", sitting=sitting.title), t("start.see_session")
            yield Todo(
                title=title, path=context.path, act=action, due=due, hour=hour, appointment=True
            )


def _panel(request: PageRequest, context: SessionContext) -> Panel:
    day, (opens, _) = localtime(request.now).date(), day_and_hour(context.meeting.session.starts)
    values = {
        "held": context,
        "opens": format_weekday(request.user.language, opens, day.year) if opens else "",
        "days": (opens - day).days if opens else 0,
        "stages": Counter(item.stage for item in items_as_shown(context.meeting).values()),
    }
    return Panel("start/panel.html", values, in_calendar=True)
