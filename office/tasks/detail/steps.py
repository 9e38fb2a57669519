"""Each decision about a task: who may take it, its form, and what it does."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any, NamedTuple

from sqlalchemy import select

from hub.auth import accounts
from hub.catalogue import text
from hub.clock import localtime
from hub.errors import NotFound, UserError
from office.kit.formats import format_number, parse_id
from office.kit.forms import Form
from office.kit.holdings.departure import departure_of
from office.kit.rights import actor_of, may
from office.kit.rights.actors import people_in_units
from office.kit.rights.bodies import Body
from office.kit.rights.tables import unit
from office.petitions.directory import Directory
from office.tasks import extensions as task_extensions
from office.tasks import notifications, operations, store
from office.tasks import reports as task_reports
from office.tasks.detail.forms import (
    IN_ERROR,
    AmountForm,
    CorrectionForm,
    DayForm,
    GiverForm,
    LeadForm,
    ReasonForm,
    RedatingForm,
    RemarkForm,
    WithdrawalForm,
)
from office.tasks.detail.rules import DAYS_TO_REDATE, asks_amount, may_redate
from office.tasks.detail.tables import helper_changes
from office.tasks.erased import erased_titles
from office.tasks.permissions import (
    DECIDE_REFERRED,
    get_readable,
    may_decide,
    possible_givers,
)
from office.tasks.review import operations as review_operations
from office.tasks.review.forms import UpdateForm
from office.tasks.review.sources import Sources, SourceState
from office.tasks.rules import ExtensionState, Status, check_open
from office.tasks.tables import extensions, reports

if TYPE_CHECKING:
    from collections.abc import Callable

    from sqlalchemy import Connection, RowMapping, Table

    from hub.web.requests import PageRequest
    from office.kit.changes import Change

Typed = dict[str, Any]
MOST_HELPERS = 40


class Matter(NamedTuple):
    """A task, and the report or request that a step is about; else the task again."""

    task: RowMapping
    of: RowMapping


class Step(NamedTuple):
    form: Callable[[Connection, PageRequest, Matter], Form]
    do: Callable[[Change, Matter, Typed], None]
    about: Table | None = None


def get_task(connection: Connection, request: PageRequest) -> RowMapping:
    return get_readable(connection, actor_of(request), parse_id(request.path["id"]))


def matter_of(connection: Connection, request: PageRequest, step: Step) -> Matter:
    task = get_task(connection, request)
    if not may_decide(connection, actor_of(request), task, request.today):
        raise UserError("detail.not_yours")
    if step.about is None:
        return Matter(task, task)
    of = store.read(connection, parse_id(request.query.get("of", "")), step.about)
    if of["task"] != task["id"] or of["state"] == "draft":
        raise NotFound
    if of["state"] == ExtensionState.REFERRED and not may(actor_of(request), DECIDE_REFERRED, task):
        raise UserError("detail.referred_already")
    return Matter(task, of)


def _form_factory(kind: type[Form]) -> Callable[[Connection, PageRequest, Matter], Form]:
    return lambda _, request, __: kind(request.user.language, request.form or None)


def _accept_form(connection: Connection, request: PageRequest, matter: Matter) -> Form:
    kind = AmountForm if asks_amount(*matter) else RemarkForm
    return kind(request.user.language, request.form or None)


def _day_form(connection: Connection, request: PageRequest, matter: Matter) -> Form:
    form = DayForm(request.user.language, request.form or None)
    form.present = matter.task["due"]
    return form


def _redating_form(connection: Connection, request: PageRequest, matter: Matter) -> Form:
    form = RedatingForm(request.user.language, request.form or None)
    form.earliest = matter.task["given_on"] if matter.task["imported_on"] else request.today
    return form


def _lead_form(connection: Connection, request: PageRequest, matter: Matter) -> Form:
    form = LeadForm(request.user.language, request.form or None)
    form.directory, form.today = Directory(connection), request.today
    standing = unit.c.last_day.is_(None) | (unit.c.last_day >= request.today)
    others = select(*unit.c["id", "name"]).where(standing, unit.c.id != (matter.task["unit"] or 0))
    rows = connection.execute(others.order_by(unit.c.name_order))
    form.lead.choices = {str(id): name for id, name in rows}
    if not store.has_missed_deadline(connection, matter.task, request.today):
        del form["missed"]
    return form


def _giver_form(connection: Connection, request: PageRequest, matter: Matter) -> Form:
    form = GiverForm(request.user.language, request.form or None)
    present = departure_of(connection, request, matter.task["owner"])
    able = possible_givers(request.site, present.colleagues.values(), matter.task)
    form.owner.choices = {person: f"{present.names[person]} ({person})" for person in able}
    return form


def _withdrawal_form(connection: Connection, request: PageRequest, matter: Matter) -> Form:
    missed = store.has_missed_deadline(connection, matter.task, request.today)
    kind = WithdrawalForm if missed else ReasonForm
    return kind(request.user.language, request.form or None)


def _correction_form(connection: Connection, request: PageRequest, matter: Matter) -> Form:
    task, names = matter.task, accounts.names(request.site.auth)
    stored = {**task, "helping": "\n".join(_helping(connection, task["id"]))}
    form = CorrectionForm(request.user.language, request.form or None, stored)
    people = [task["person"], *people_in_units(connection, unit.c.id == task["unit"], request.now)]
    form.person.choices = {person: names.get(person, person) for person in people if person}
    return form


def _helping(connection: Connection, task: int) -> list[str]:
    return [helper["body"] for helper in store.helpers_of(connection, task)]


def _accept(tx: Change, matter: Matter, typed: Typed) -> None:
    verdict = typed["remark"]
    amount_done = typed.get("amount_done")
    if amount_done is not None:
        done = format_number("vi", amount_done)  # it is stored with the report
        total = format_number("vi", matter.task["amount"])
        amount = text("vi", "detail.so_far", done=done, total=total, unit=matter.task["amount_of"])
        verdict = f"{amount.strip()}. {verdict}".strip()
    task_reports.judge(tx, matter.of["id"], accepted=True, verdict=verdict, amount_done=amount_done)


def _return(tx: Change, matter: Matter, typed: Typed) -> None:
    task_reports.judge(tx, matter.of["id"], accepted=False, verdict=typed["remark"])


def _decide(tx: Change, matter: Matter, typed: Typed) -> None:
    task_extensions.decide(tx, matter.of["id"], typed.get("due"), typed["remark"])
    state = ExtensionState.GRANTED if typed.get("due") else ExtensionState.REFUSED
    task = store.read(tx.connection, matter.task["id"])
    notifications.notify_owner(tx, task, f"tasks.notice_extension_{state}", reason=typed["remark"])


def _grant(tx: Change, matter: Matter, typed: Typed) -> None:
    _decide(tx, matter, typed | {"due": matter.of["asked_due"]})


def _refer(tx: Change, matter: Matter, typed: Typed) -> None:
    task_extensions.refer(tx, matter.of["id"])


def _withdraw(tx: Change, matter: Matter, typed: Typed) -> None:
    in_error = typed.get("missed") == IN_ERROR
    operations.cancel(tx, matter.task["id"], typed["remark"], in_error=in_error)


def _give_up(tx: Change, matter: Matter, typed: Typed) -> None:
    check_open(matter.task["status"])
    operations.set_status(tx, matter.task["id"], Status.NOT_IMPLEMENTED, typed["remark"])


def _reopen(tx: Change, matter: Matter, typed: Typed) -> None:
    if matter.task["title"] in erased_titles():
        raise UserError("tasks.moved_on")
    operations.reopen(tx, matter.task["id"], typed["remark"])


def _reassign(tx: Change, matter: Matter, typed: Typed) -> None:
    if typed["lead"]:
        chosen = store.read(tx.connection, int(typed["lead"]), unit)
        lead = Body(chosen["name"], chosen["id"])
    else:
        lead = Body(**Directory(tx.connection).body(typed["stranger"]))
    if not lead.body or lead == (matter.task["body"], matter.task["unit"]):
        raise UserError("detail.lead_needed")
    operations.reassign(tx, matter.task["id"], lead, in_error=typed.get("missed") == IN_ERROR)


def _change_giver(tx: Change, matter: Matter, typed: Typed) -> None:
    operations.change_giver(tx, matter.task["id"], typed["owner"])


def _correct(tx: Change, matter: Matter, typed: Typed) -> None:
    task = matter.task
    own = {name: typed[name] for name in ("product", "amount", "amount_of")}
    store.amend(tx, task["id"], title=" ".join(typed["title"].split()), **own)
    if typed["person"] != task["person"]:
        operations.reassign(tx, task["id"], Body(task["body"], task["unit"]), typed["person"])
    former = _helping(tx.connection, task["id"])
    if typed["helping"] != "\n".join(former):
        _set_helpers(tx, task["id"], typed["helping"], former)


def _redate(tx: Change, matter: Matter, typed: Typed) -> None:
    id, due, reason = matter.task["id"], typed["due"], " ".join(typed["remark"].split())
    asked = tx.connection.scalar(select(extensions.c.id).filter_by(task=id).limit(1))
    if not may_redate(matter.task, localtime(tx.now).date(), asked=bool(asked)):
        raise UserError("detail.too_late_to_redate", days=DAYS_TO_REDATE)
    basis = text("vi", "detail.by_redating", reason=reason)  # it is stored with the task
    store.amend(tx, id, due=due, first_due=due, due_basis=basis)
    task, key = store.read(tx.connection, id), "tasks.notice_redated"
    notifications.notify_lead(tx.connection, task, key, tx.now, reason=reason)
    for helper in store.helpers_of(tx.connection, id):
        notifications.notify_body(tx.connection, helper, task, key, tx.now, reason=reason)


def _update_form(connection: Connection, request: PageRequest, matter: Matter) -> Form:
    state = Sources(connection, request.today).get(matter.task["subject"])
    terms = review_operations.propose(connection, matter.task, state)
    form = UpdateForm(request.user.language, request.form or None, terms)
    form.directory = Directory(connection)
    form.today = request.today
    return form


def _changed_source(tx: Change, task: RowMapping) -> SourceState:
    """Refuse a decision if it is taken already, or the source has changed since it was shown."""
    state = Sources(tx.connection, localtime(tx.now).date()).get(task["subject"])
    shown = tx.request and tx.request.form.get("source")
    if not task["source_change"] or (shown and shown != state.fingerprint):
        raise UserError("tasks.moved_on")
    return state


def _keep(tx: Change, matter: Matter, typed: Typed) -> None:
    review_operations.keep(tx, matter.task, _changed_source(tx, matter.task))


def _update(tx: Change, matter: Matter, typed: Typed) -> None:
    state = _changed_source(tx, matter.task)
    if state.ended:
        raise UserError("review.nothing_to_follow")
    terms = review_operations.propose(tx.connection, matter.task, state)
    review_operations.update(tx, matter.task, state, terms | typed)


def _set_helpers(tx: Change, task: int, raw_value: str, former: list[str]) -> None:
    names = [name for value in re.split(r"[\n;]", raw_value) if (name := value.strip())]
    if len(names) > MOST_HELPERS:
        raise UserError("detail.too_many_helpers", limit=MOST_HELPERS)
    directory = Directory(tx.connection)
    operations.set_helpers(tx, task, (Body(**directory.body(name)) for name in names))
    if (present := _helping(tx.connection, task)) != former:
        tx.insert(helper_changes, task=task, former="; ".join(former), present="; ".join(present))


_REMARK, _REASON = _form_factory(RemarkForm), _form_factory(ReasonForm)
STEPS = {
    "accept": Step(_accept_form, _accept, reports),
    "return": Step(_REASON, _return, reports),
    "grant": Step(_REMARK, _grant, extensions),
    "other_day": Step(_day_form, _decide, extensions),
    "refuse": Step(_REASON, _decide, extensions),
    "refer": Step(_form_factory(Form), _refer, extensions),
    "keep": Step(_form_factory(Form), _keep),
    "update": Step(_update_form, _update),
    "correct": Step(_correction_form, _correct),
    "redate": Step(_redating_form, _redate),
    "reassign": Step(_lead_form, _reassign),
    "hand_over": Step(_giver_form, _change_giver),
    "withdraw": Step(_withdrawal_form, _withdraw),
    "give_up": Step(_REASON, _give_up),
    "reopen": Step(_REASON, _reopen),
}
