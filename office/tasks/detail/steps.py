"""Each decision about a task: who may take it, its form, and what it does."""

from __future__ import annotations

import re
from functools import partial
from typing import TYPE_CHECKING, Any, NamedTuple

from sqlalchemy import select

from hub.auth import accounts
from hub.catalogue import text
from hub.clock import hall_time
from hub.meeting.base import Refused
from office.kit.changes import history
from office.kit.forms import Form
from office.kit.rights import actor_of, may, require
from office.kit.rights.actors import people_of
from office.kit.rights.tables import unit
from office.kit.written import id_in
from office.petitions.directory import Directory
from office.tasks import assigning, extending, records, reporting, telling
from office.tasks.assigning import Body
from office.tasks.detail.forms import (
    CorrectionForm,
    DayForm,
    LeadForm,
    ReasonForm,
    RedatingForm,
    RemarkForm,
)
from office.tasks.detail.rules import DAYS_TO_REDATE, may_redate, reopened
from office.tasks.detail.tables import helper_changes
from office.tasks.rights import DECIDE, DECIDE_REFERRED, READ
from office.tasks.rules import OPEN, ExtensionState, Status, check_open
from office.tasks.tables import extensions, reports, tasks

if TYPE_CHECKING:
    from collections.abc import Callable

    from sqlalchemy import Connection, RowMapping, Table

    from hub.web.asking import Ask
    from office.kit.changes import Change

Typed = dict[str, Any]
MOST_HELPERS = 40


class Matter(NamedTuple):
    """A task, and the report or request that a step is about; else the task again."""

    task: RowMapping
    of: RowMapping


class Step(NamedTuple):
    form: Callable[[Connection, Ask, Matter], Form]
    do: Callable[[Change, Matter, Typed], None]
    about: Table | None = None


def asked_for(connection: Connection, ask: Ask) -> RowMapping:
    return require(actor_of(ask), READ, records.read(connection, id_in(ask.path["id"])))


def matter_of(connection: Connection, ask: Ask, step: Step) -> Matter:
    task = asked_for(connection, ask)
    if not may(actor_of(ask), DECIDE, task):
        raise Refused("detail.not_yours")
    if step.about is None:
        return Matter(task, task)
    of = records.read(connection, id_in(ask.query.get("of", "")), step.about)
    if of["task"] != task["id"] or of["state"] == "draft":
        raise Refused("doors.no_page")
    if of["state"] == ExtensionState.REFERRED and not may(actor_of(ask), DECIDE_REFERRED, task):
        raise Refused("detail.referred_already")
    return Matter(task, of)


def _plain(kind: type[Form]) -> Callable[[Connection, Ask, Matter], Form]:
    return lambda _, ask, __: kind(ask.here.language, ask.form or None)


def _day_form(connection: Connection, ask: Ask, matter: Matter) -> Form:
    form = DayForm(ask.here.language, ask.form or None)
    form.present = matter.task["due"]
    return form


def _redating_form(connection: Connection, ask: Ask, matter: Matter) -> Form:
    form = RedatingForm(ask.here.language, ask.form or None)
    form.today = ask.today
    return form


def _lead_form(connection: Connection, ask: Ask, matter: Matter) -> Form:
    form = LeadForm(ask.here.language, ask.form or None)
    form.directory, form.today = Directory(connection), ask.today
    standing = unit.c.last_day.is_(None) | (unit.c.last_day >= ask.today)
    others = select(*unit.c["id", "name"]).where(standing, unit.c.id != (matter.task["unit"] or 0))
    found = connection.execute(others.order_by(unit.c.name_order))
    form.lead.choices = {str(id): name for id, name in found}
    return form


def _correction_form(connection: Connection, ask: Ask, matter: Matter) -> Form:
    task, names = matter.task, accounts.names(ask.site.doors)
    stored = {**task, "helping": "\n".join(_helping(connection, task["id"]))}
    form = CorrectionForm(ask.here.language, ask.form or None, stored)
    people = [task["person"], *people_of(connection, unit.c.id == task["unit"], ask.now)]
    form.person.choices = {it: names.get(it, it) for it in people if it}
    return form


def _helping(connection: Connection, task: int) -> list[str]:
    return [one["body"] for one in records.helpers_of(connection, task)]


def _judge(c: Change, matter: Matter, typed: Typed, *, accepted: bool) -> None:
    reporting.judge(c, matter.of["id"], accepted=accepted, verdict=typed["remark"])


def _decide(c: Change, matter: Matter, typed: Typed) -> None:
    extending.decide(c, matter.of["id"], typed.get("due"), typed["remark"])
    state = ExtensionState.GRANTED if typed.get("due") else ExtensionState.REFUSED
    task = records.read(c.connection, matter.task["id"])
    telling.tell_owner(c, task, f"tasks.notice_extension_{state}", reason=typed["remark"])


def _grant(c: Change, matter: Matter, typed: Typed) -> None:
    _decide(c, matter, typed | {"due": matter.of["asked_due"]})


def _refer(c: Change, matter: Matter, typed: Typed) -> None:
    extending.refer(c, matter.of["id"])


def _end(c: Change, matter: Matter, typed: Typed, *, status: Status) -> None:
    check_open(matter.task["status"])
    assigning.set_status(c, matter.task["id"], status, typed["remark"])


def _reopen(c: Change, matter: Matter, typed: Typed) -> None:
    task = matter.task
    if task["status"] in OPEN:
        raise Refused("tasks.moved_on")
    past = [it.after["status"] for it in history(c.connection, tasks, task["id"]) if it.after]
    assigning.set_status(c, task["id"], reopened([*past, task["status"]]), typed["remark"])


def _reassign(c: Change, matter: Matter, typed: Typed) -> None:
    if typed["lead"]:
        chosen = records.read(c.connection, int(typed["lead"]), unit)
        lead = Body(chosen["name"], chosen["id"])
    else:
        lead = Body(**Directory(c.connection).body(typed["stranger"]))
    if not lead.body or lead == (matter.task["body"], matter.task["unit"]):
        raise Refused("detail.lead_needed")
    assigning.reassign(c, matter.task["id"], lead)


def _correct(c: Change, matter: Matter, typed: Typed) -> None:
    task = matter.task
    own = {name: typed[name] for name in ("product", "amount", "amount_of")}
    records.amend(c, task["id"], title=" ".join(typed["title"].split()), **own)
    if typed["person"] != task["person"]:
        assigning.reassign(c, task["id"], Body(task["body"], task["unit"]), typed["person"])
    former = _helping(c.connection, task["id"])
    if typed["helping"] != "\n".join(former):
        _set_helpers(c, task["id"], typed["helping"], former)


def _redate(c: Change, matter: Matter, typed: Typed) -> None:
    id, due, reason = matter.task["id"], typed["due"], " ".join(typed["remark"].split())
    asked = c.connection.scalar(select(extensions.c.id).filter_by(task=id).limit(1))
    if not may_redate(matter.task, hall_time(c.now).date(), asked=bool(asked)):
        raise Refused("detail.too_late_to_redate", days=DAYS_TO_REDATE)
    basis = text("vi", "detail.by_redating", reason=reason)  # it is stored with the task
    records.amend(c, id, due=due, first_due=due, due_basis=basis)
    task, key = records.read(c.connection, id), "tasks.notice_redated"
    telling.tell_lead(c.connection, task, key, c.now, reason=reason)
    for one in records.helpers_of(c.connection, id):
        telling.tell_body(c.connection, one, task, key, c.now, reason=reason)


def _set_helpers(c: Change, task: int, typed: str, former: list[str]) -> None:
    names = [name for it in re.split(r"[\n;]", typed) if (name := it.strip())]
    if len(names) > MOST_HELPERS:
        raise Refused("detail.too_many_helpers", limit=MOST_HELPERS)
    directory = Directory(c.connection)
    assigning.set_helpers(c, task, (Body(**directory.body(name)) for name in names))
    if (present := _helping(c.connection, task)) != former:
        c.insert(helper_changes, task=task, former="; ".join(former), present="; ".join(present))


_REMARK, _REASON = _plain(RemarkForm), _plain(ReasonForm)
STEPS = {
    "accept": Step(_REMARK, partial(_judge, accepted=True), reports),
    "return": Step(_REASON, partial(_judge, accepted=False), reports),
    "grant": Step(_REMARK, _grant, extensions),
    "other_day": Step(_day_form, _decide, extensions),
    "refuse": Step(_REASON, _decide, extensions),
    "refer": Step(_plain(Form), _refer, extensions),
    "correct": Step(_correction_form, _correct),
    "redate": Step(_redating_form, _redate),
    "reassign": Step(_lead_form, _reassign),
    "withdraw": Step(_REASON, partial(_end, status=Status.WITHDRAWN)),
    "give_up": Step(_REASON, partial(_end, status=Status.NOT_IMPLEMENTED)),
    "reopen": Step(_REASON, _reopen),
}
