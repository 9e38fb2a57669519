"""What the current session puts on "Việc hôm nay": its open steps, its sittings, how it stands."""

from __future__ import annotations

from collections import Counter
from functools import partial
from typing import TYPE_CHECKING

from msgspec.structs import asdict

from hub.catalogue import text
from hub.clock import hall_time
from hub.meeting.agenda.onwards import items_as_shown
from hub.meeting.kinds import Stage
from office.kit.roles import OFFICE, SET_UP
from office.kit.today import Panel, Todo
from office.kit.written import weekday
from office.session.start.pages import steps_of
from office.session.start.rules import Step, day_and_hour, is_preparing, needed_by, next_step
from office.session.visiting import Held, current

if TYPE_CHECKING:
    from collections.abc import Iterator

    from hub.web.asking import Ask


def today(ask: Ask) -> Iterator[Todo | Panel]:
    """Yield what is left to prepare; in a new house, the first import."""
    found, say = current(ask), partial(text, ask.here.language)
    if found is None:
        title, detail = say("start.first"), say("office.no_sessions")
        yield Todo(title=title, detail=detail, path="/office/import", act=say("office.bring_in"))
    elif found.roles & OFFICE:
        over = found.meeting.session.stage is Stage.CLOSED
        steps = steps_of(ask, found) if is_preparing(found.meeting) else ()
        yield _panel(ask, found, steps)
        yield from (_step(ask, found, step) for step in steps if _is_left(found, step))
        yield from () if over else _sittings(ask, found)


def _is_left(found: Held, step: Step) -> bool:
    """Say whether a step is open and the visitor's: some may look at a page and change nothing."""
    keepers = OFFICE if step.key in ("displays", "desk") else SET_UP
    return not step.done and bool(found.roles & keepers)


def _step(ask: Ask, found: Held, step: Step) -> Todo:
    say = partial(text, ask.here.language)
    waiting = step.how == "waiting"
    due, hour = day_and_hour(needed_by(found.meeting))
    return Todo(
        title=say("start.wait_chair" if waiting else f"start.do_{step.key}"),
        detail=_how(ask, step),
        path=_address(found, step),
        act=say(f"office.step_{step.key}_go"),
        due=due,
        hour=hour,
        waiting=waiting,
    )


def _sittings(ask: Ask, found: Held) -> Iterator[Todo]:
    say = partial(text, ask.here.language)
    for sitting in found.meeting.sittings.values():
        due, hour = day_and_hour(sitting.starts)
        if sitting.stage is Stage.PLANNED and due and due >= hall_time(ask.now).date():
            title, act = say("start.serve", sitting=sitting.title), say("start.see_session")
            yield Todo(title=title, path=found.path, act=act, due=due, hour=hour)


def _panel(ask: Ask, found: Held, steps: tuple[Step, ...]) -> Panel:
    day, (opens, _) = hall_time(ask.now).date(), day_and_hour(found.meeting.session.starts)
    values = {
        "held": found,
        "opens": weekday(ask.here.language, opens, day.year) if opens else "",
        "days": (opens - day).days if opens else 0,
        "stages": Counter(item.stage for item in items_as_shown(found.meeting).values()),
        "steps": [(step, _how(ask, step), _address(found, step)) for step in steps],
        "next": next_step(steps),
    }
    return Panel("start/panel.html", values)


def _how(ask: Ask, step: Step) -> str:
    values = asdict(step)
    how = text(ask.here.language, f"office.step_{values.pop('key')}_{step.how}", **values)
    return how[0].upper() + how[1:]


def _address(found: Held, step: Step) -> str:
    """Return where a step is done; a list is imported again only until the session opens."""
    if step.path != "/office/import":
        return step.path
    again = found.meeting.session.stage is Stage.PLANNED and not step.done
    return f"{step.path}?session={found.number}" if again else found.path
