"""Each decision about a task: who may take it, its form, and what it does."""

import re
from collections.abc import Callable
from typing import Any, NamedTuple

from msgspec import structs
from sqlalchemy import Connection, Table, select

from hub.auth import accounts
from hub.catalogue import text
from hub.clock import localtime
from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.casework.petitions.directory import Directory
from office.casework.tasks import extensions as task_extensions
from office.casework.tasks import notifications, operations, store
from office.casework.tasks import reports as task_reports
from office.casework.tasks.detail.forms import (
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
from office.casework.tasks.detail.rules import DAYS_TO_REDATE, asks_amount, may_redate
from office.casework.tasks.detail.tables import helper_changes
from office.casework.tasks.erased import erased_titles
from office.casework.tasks.permissions import (
    DECIDE_REFERRED,
    get_readable,
    may_decide,
    possible_givers,
)
from office.casework.tasks.review import operations as review_operations
from office.casework.tasks.review.forms import UpdateForm
from office.casework.tasks.review.sources import Sources, SourceState
from office.casework.tasks.rules import ExtensionState, Status, check_open
from office.casework.tasks.tables import Task, TaskExtension, TaskReport, extensions, reports
from office.kit.changes import Change
from office.kit.database.records import get_or_404
from office.kit.formats import format_number, parse_id
from office.kit.forms import Form
from office.kit.holdings.departure import departure_of
from office.kit.rights import actor_of, may
from office.kit.rights.actors import people_in_units
from office.kit.rights.bodies import Body
from office.kit.rights.tables import Unit, unit

FormData = dict[str, Any]
MOST_HELPERS = 40


class DecisionTarget(NamedTuple):
    """What a decision is about: a task, and perhaps one of its reports or requests."""

    task: Task
    of: TaskReport | TaskExtension | None = None

    @property
    def report(self) -> TaskReport:
        assert isinstance(self.of, TaskReport)  # the decision's `about` says so
        return self.of

    @property
    def extension(self) -> TaskExtension:
        assert isinstance(self.of, TaskExtension)  # the decision's `about` says so
        return self.of


class Decision(NamedTuple):
    """One step on a task's page: its form, its effect, and the table of what it judges."""

    form: Callable[[Connection, PageRequest, DecisionTarget], Form]
    do: Callable[[Change, DecisionTarget, FormData], None]
    about: Table | None = None


def get_requested_task(connection: Connection, request: PageRequest) -> Task:
    return get_readable(connection, actor_of(request), parse_id(request.path["id"]))


def load_target(connection: Connection, request: PageRequest, step: Decision) -> DecisionTarget:
    """Load what the page's address names, and refuse if the user may not decide on it."""
    task = get_requested_task(connection, request)
    if not may_decide(connection, actor_of(request), task, request.today):
        raise UserError("detail.not_yours")
    if step.about is None:
        return DecisionTarget(task)
    load = store.get_report if step.about is reports else store.get_extension
    of = load(connection, parse_id(request.query.get("of", "")))
    if of.task != task.id or of.state == "draft":
        raise NotFound
    if of.state == ExtensionState.REFERRED and not may(actor_of(request), DECIDE_REFERRED, task):
        raise UserError("detail.referred_already")
    return DecisionTarget(task, of)


def _form_factory(kind: type[Form]) -> Callable[[Connection, PageRequest, DecisionTarget], Form]:
    return lambda _, request, __: kind(request.user.language, request.form or None)


def _accept_form(connection: Connection, request: PageRequest, target: DecisionTarget) -> Form:
    """Return the form that accepts a report. It asks for the amount if that is in doubt."""
    kind = AmountForm if asks_amount(target.task, target.report) else RemarkForm
    return kind(request.user.language, request.form or None)


def _day_form(connection: Connection, request: PageRequest, target: DecisionTarget) -> Form:
    form = DayForm(request.user.language, request.form or None)
    form.present = target.task.due
    return form


def _redating_form(connection: Connection, request: PageRequest, target: DecisionTarget) -> Form:
    """Return the form that corrects a mistyped deadline. Only an imported task's may be past."""
    form = RedatingForm(request.user.language, request.form or None)
    form.earliest = target.task.given_on if target.task.imported_on else request.today
    return form


def _lead_form(connection: Connection, request: PageRequest, target: DecisionTarget) -> Form:
    """Return the form that offers the other units, and asks about a missed deadline if any."""
    form = LeadForm(request.user.language, request.form or None)
    form.directory, form.today = Directory(connection), request.today
    exists = unit.c.last_day.is_(None) | (unit.c.last_day >= request.today)
    others = select(*unit.c["id", "name"]).where(exists, unit.c.id != (target.task.unit or 0))
    rows = connection.execute(others.order_by(unit.c.name_order))
    form.lead.choices = {str(id): name for id, name in rows}
    if not store.has_missed_deadline(target.task, request.today):
        del form["missed"]
    return form


def _giver_form(connection: Connection, request: PageRequest, target: DecisionTarget) -> Form:
    form = GiverForm(request.user.language, request.form or None)
    present = departure_of(connection, request, target.task.owner)
    able = possible_givers(request.site, present.colleagues.values(), target.task)
    form.owner.choices = {person: f"{present.names[person]} ({person})" for person in able}
    return form


def _withdrawal_form(connection: Connection, request: PageRequest, target: DecisionTarget) -> Form:
    missed = store.has_missed_deadline(target.task, request.today)
    kind = WithdrawalForm if missed else ReasonForm
    return kind(request.user.language, request.form or None)


def _correction_form(connection: Connection, request: PageRequest, target: DecisionTarget) -> Form:
    task, names = target.task, accounts.names(request.site.auth)
    stored = {**task.as_dict(), "helping": "\n".join(_helper_names(connection, task.id))}
    form = CorrectionForm(request.user.language, request.form or None, stored)
    people = [task.person, *people_in_units(connection, unit.c.id == task.unit, request.now)]
    form.person.choices = {person: names.get(person, person) for person in people if person}
    return form


def _helper_names(connection: Connection, task: int) -> list[str]:
    return [helper.body for helper in store.helpers_of(connection, task)]


def _accept(tx: Change, target: DecisionTarget, data: FormData) -> None:
    """Accept a report. An amount that the giver states is also written into the verdict."""
    verdict = data["remark"]
    amount_done = data.get("amount_done")
    if amount_done is not None:
        done = format_number("vi", amount_done)  # it is stored with the report
        assert target.task.amount is not None  # the form asks only if the task has one
        total = format_number("vi", target.task.amount)
        amount = text("vi", "detail.so_far", done=done, total=total, unit=target.task.amount_of)
        verdict = f"{amount.strip()}. {verdict}".strip()
    task_reports.judge(
        tx, target.report.id, accepted=True, verdict=verdict, amount_done=amount_done
    )


def _return(tx: Change, target: DecisionTarget, data: FormData) -> None:
    task_reports.judge(tx, target.report.id, accepted=False, verdict=data["remark"])


def _decide(tx: Change, target: DecisionTarget, data: FormData) -> None:
    """Grant the deadline in `data`, or refuse the request if `data` has none."""
    task_extensions.decide(tx, target.extension.id, data.get("due"), data["remark"])
    state = ExtensionState.GRANTED if data.get("due") else ExtensionState.REFUSED
    task = store.get_task(tx.connection, target.task.id)
    notifications.notify_owner(tx, task, f"tasks.notice_extension_{state}", reason=data["remark"])


def _grant(tx: Change, target: DecisionTarget, data: FormData) -> None:
    _decide(tx, target, data | {"due": target.extension.asked_due})


def _refer(tx: Change, target: DecisionTarget, data: FormData) -> None:
    task_extensions.refer(tx, target.extension.id)


def _withdraw(tx: Change, target: DecisionTarget, data: FormData) -> None:
    in_error = data.get("missed") == IN_ERROR
    operations.cancel(tx, target.task.id, data["remark"], in_error=in_error)


def _give_up(tx: Change, target: DecisionTarget, data: FormData) -> None:
    check_open(target.task.status)
    operations.set_status(tx, target.task.id, Status.NOT_IMPLEMENTED, data["remark"])


def _reopen(tx: Change, target: DecisionTarget, data: FormData) -> None:
    """Open an ended task again. Refuse if its words were erased together with its source."""
    if target.task.title in erased_titles():
        raise UserError("tasks.moved_on")
    operations.reopen(tx, target.task.id, data["remark"])


def _reassign(tx: Change, target: DecisionTarget, data: FormData) -> None:
    """Give the task to the chosen unit, or to a typed body (`stranger`) that is not a unit."""
    if data["lead"]:
        chosen = get_or_404(tx.connection, Unit, int(data["lead"]))
        lead = Body(chosen.name, chosen.id)
    else:
        lead = Body(**Directory(tx.connection).body(data["stranger"]))
    if not lead.body or lead == (target.task.body, target.task.unit):
        raise UserError("detail.lead_needed")
    operations.reassign(tx, target.task.id, lead, in_error=data.get("missed") == IN_ERROR)


def _change_giver(tx: Change, target: DecisionTarget, data: FormData) -> None:
    operations.change_giver(tx, target.task.id, data["owner"])


def _correct(tx: Change, target: DecisionTarget, data: FormData) -> None:
    """Save a task's corrected words, amount, named person and co-operating bodies."""
    task = target.task
    terms = {name: data[name] for name in ("product", "amount", "amount_of")}
    store.amend(tx, task.id, title=" ".join(data["title"].split()), **terms)
    if data["person"] != task.person:
        operations.reassign(tx, task.id, Body(task.body, task.unit), data["person"])
    former = _helper_names(tx.connection, task.id)
    if data["helping"] != "\n".join(former):
        _set_helpers(tx, task.id, data["helping"], former)


def _redate(tx: Change, target: DecisionTarget, data: FormData) -> None:
    """Replace both deadlines of a task that was entered wrongly, and notify its bodies."""
    id, due, reason = target.task.id, data["due"], " ".join(data["remark"].split())
    asked = tx.connection.scalar(select(extensions.c.id).filter_by(task=id).limit(1))
    if not may_redate(target.task, localtime(tx.now).date(), asked=bool(asked)):
        raise UserError("detail.too_late_to_redate", days=DAYS_TO_REDATE)
    basis = text("vi", "detail.by_redating", reason=reason)  # it is stored with the task
    store.amend(tx, id, due=due, first_due=due, due_basis=basis)
    task, key = store.get_task(tx.connection, id), "tasks.notice_redated"
    notifications.notify_lead(tx.connection, task, key, tx.now, reason=reason)
    for helper in store.helpers_of(tx.connection, id):
        notifications.notify_body(
            tx.connection, Body(helper.body, helper.unit), task, key, tx.now, reason=reason
        )


def _update_form(connection: Connection, request: PageRequest, target: DecisionTarget) -> Form:
    """Return the form with the terms that are proposed after the task's source has changed."""
    state = Sources(connection, request.today).get(target.task.subject)
    terms = review_operations.propose(connection, target.task, state)
    form = UpdateForm(request.user.language, request.form or None, structs.asdict(terms))
    form.directory = Directory(connection)
    form.today = request.today
    return form


def _changed_source(tx: Change, task: Task) -> SourceState:
    """Return the present state of a task's changed source.

    Refuse if the change was already decided on, or if the source has changed again since the form
    was shown.
    """
    state = Sources(tx.connection, localtime(tx.now).date()).get(task.subject)
    shown = tx.request and tx.request.form.get("source")
    if not task.source_change or (shown and shown != state.fingerprint):
        raise UserError("tasks.moved_on")
    return state


def _keep(tx: Change, target: DecisionTarget, data: FormData) -> None:
    review_operations.keep(tx, target.task, _changed_source(tx, target.task))


def _update(tx: Change, target: DecisionTarget, data: FormData) -> None:
    state = _changed_source(tx, target.task)
    if state.ended:
        raise UserError("review.nothing_to_follow")
    terms = review_operations.propose(tx.connection, target.task, state)
    review_operations.update(tx, target.task, state, structs.replace(terms, **data))


def _set_helpers(tx: Change, task: int, raw_value: str, former: list[str]) -> None:
    """Set the co-operating bodies from typed names, and record the change for the history."""
    names = [name for value in re.split(r"[\n;]", raw_value) if (name := value.strip())]
    if len(names) > MOST_HELPERS:
        raise UserError("detail.too_many_helpers", limit=MOST_HELPERS)
    directory = Directory(tx.connection)
    operations.set_helpers(tx, task, (Body(**directory.body(name)) for name in names))
    if (present := _helper_names(tx.connection, task)) != former:
        tx.insert(helper_changes, task=task, former="; ".join(former), present="; ".join(present))


_REMARK, _REASON = _form_factory(RemarkForm), _form_factory(ReasonForm)
STEPS = {
    "accept": Decision(_accept_form, _accept, reports),
    "return": Decision(_REASON, _return, reports),
    "grant": Decision(_REMARK, _grant, extensions),
    "other_day": Decision(_day_form, _decide, extensions),
    "refuse": Decision(_REASON, _decide, extensions),
    "refer": Decision(_form_factory(Form), _refer, extensions),
    "keep": Decision(_form_factory(Form), _keep),
    "update": Decision(_update_form, _update),
    "correct": Decision(_correction_form, _correct),
    "redate": Decision(_redating_form, _redate),
    "reassign": Decision(_lead_form, _reassign),
    "hand_over": Decision(_giver_form, _change_giver),
    "withdraw": Decision(_withdrawal_form, _withdraw),
    "give_up": Decision(_REASON, _give_up),
    "reopen": Decision(_REASON, _reopen),
}
