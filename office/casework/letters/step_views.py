"""Shows the form of a step, takes the step, and undoes it."""

from functools import partial
from typing import Any

from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.catalogue import LANGUAGES, text
from hub.clock import localtime
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.casework.letters import operations, store
from office.casework.letters.form_privacy import scrub_form, show_filled
from office.casework.letters.forms import StepForm
from office.casework.letters.identity import Identities
from office.casework.letters.papers import SERIES, subject_of
from office.casework.letters.permissions import KEEP
from office.casework.letters.rules import Act, State, state_after
from office.casework.letters.store import PATH
from office.casework.letters.tables import Letter, LetterStep, letters, steps
from office.casework.petitions.directory import Directory
from office.kit.acts import run_idempotent, submission_key, undoable_changes
from office.kit.changes import Change, revisions
from office.kit.council.workspace_sql import in_workspace
from office.kit.database.records import fetch_first
from office.kit.forms.views import save_form
from office.papers.paperwork.store import erase_texts

TYPED = ("body", "notation", "text")
FIELDS_OF_ACT = {
    Act.TRANSFER: ("body",),
    Act.GUIDE: ("body",),
    Act.URGE: ("body",),
    Act.ANSWER: ("day", "notation"),
    Act.SUSPEND: ("day", "notation"),
    Act.RESUME: ("day", "notation"),
    Act.HAND_BACK: ("day",),
}
NEEDS_REMARK = (Act.GUIDE, Act.RETURN, Act.FILE, Act.ANSWER, Act.OBJECT, Act.TELL, Act.REOPEN)


def step(request: PageRequest) -> Response:
    if saved_id := save_form(request, partial(_form, request), partial(_take, request)):
        return request.redirect(f"{PATH}/{saved_id}?done={submission_key(request)}")
    letter = store.get_requested_letter(request.db, request, KEEP)
    form = _form(request, request.db)
    answer = (
        _last_step(request.db, letter.id, Act.ANSWER) if letter.state == State.ANSWERED else None
    )
    if request.form:
        form.accepted()
    scrub_form(request, form, letter.writer, TYPED)
    earlier = _is_earlier(request)
    values = {"letter": letter, "act": _act(request), "answer": answer, "earlier": earlier}
    return show_filled(request, form, "step", f"{PATH}/{letter.id}", **values)


def _last_step(connection: Connection, letter: int, action: Act) -> LetterStep | None:
    query = select(steps).filter_by(letter=letter, act=action).order_by(steps.c.id.desc())
    return fetch_first(connection, LetterStep, query)


def _act(request: PageRequest) -> Act:
    """Return the act that `?act=` names. Refuse an unknown one."""
    if request.query.get("act") not in tuple(Act):
        raise UserError("letters.choose_step")
    return Act(request.query["act"])


def _is_earlier(request: PageRequest) -> bool:
    """Return whether a transfer is only recorded, since its paper was sent long ago."""
    return _act(request) == Act.TRANSFER and "earlier" in request.query


def _form(request: PageRequest, connection: Connection) -> StepForm:
    letter, action = store.get_requested_letter(connection, request, KEEP), _act(request)
    state_after(letter, action)
    if request.form and request.form.get("from") != letter.state:
        raise UserError("letters.moved_on")
    form = StepForm(request.user.language, request.form or None)
    form.first, form.today = letter.received, localtime(request.now).date()
    if action == Act.ANSWER:
        assert letter.due_from is not None  # the transfer has started a deadline
        form.first = letter.due_from  # no answer comes before it was asked for
    if action in (Act.SUSPEND, Act.RESUME):
        form.first = operations.clock_changed_on(connection, letter)
    if not request.form:
        form.process(None, data=_defaults(connection, letter, action) | {"day": form.today})
    form.body.required = action != Act.GUIDE
    closes_without_notice = action == Act.CLOSE and letter.state == State.EVALUATED
    form.text.required = action in NEEDS_REMARK or closes_without_notice
    form.text.label.text = text(form.language, f"letters.text_{action}")
    wanted = {
        "text",
        *FIELDS_OF_ACT.get(action, ()),
        *(("capacity", "signer") if action in SERIES else ()),
    }
    if (action, letter.state) == (Act.URGE, State.MONITORING):
        wanted.remove("body")  # another body would need a transfer, and a limit of its own
    if _is_earlier(request):
        wanted = {"body", "day", "notation", "due"}
        form.day.label.text = text(form.language, "letters.sent_on")
        form.first = letter.due_from or letter.received
        if not request.form:
            form.day.data = None
    for name in form.fields.keys() - wanted:
        del form[name]
    return form


def _defaults(connection: Connection, letter: Letter, action: Act) -> dict[str, Any]:
    latest = select(steps).order_by(steps.c.id.desc()).limit(1)
    as_host = text(LANGUAGES[0], "reception.capacity")  # who signs for one day of reception only
    in_this_workspace = steps.c.letter.in_(select(letters.c.id).where(in_workspace(letters)))
    usual = in_this_workspace, steps.c.signer != "", steps.c.capacity != as_host
    signed = fetch_first(connection, LetterStep, latest.where(*usual))
    answer = _last_step(connection, letter.id, Act.ANSWER)
    return {
        "capacity": signed.capacity if signed else text(LANGUAGES[0], "letters.usual_capacity"),
        "signer": signed.signer if signed else "",
        "body": store.get_letter(connection, letter.earlier).body if letter.earlier else "",
        "text": answer.text if answer and action == Act.TELL else "",
    }


def _take(request: PageRequest, tx: Change, form: StepForm) -> int:
    letter = store.get_requested_letter(tx.connection, request, KEEP)
    scrub = partial(Identities(tx.connection, request.site.auth.settings).scrub, tx, letter.writer)
    values: dict[str, Any] = form.data
    values |= {name: scrub(values[name]) for name in TYPED if name in values}
    if values.get("body"):
        values["body"] = Directory(tx.connection).body(values["body"])["body"]
    values.setdefault("day", form.today)
    due = values.pop("due", None)
    taken = operations.NewStep(act=_act(request), **values)
    if _is_earlier(request):
        operations.record_earlier(tx, letter.id, taken, due)
    else:
        operations.take(tx, letter.id, taken)
    return letter.id


def undo(request: PageRequest) -> Response:
    def work(tx: Change) -> int:
        letter = store.get_requested_letter(tx.connection, request, KEEP).id
        step_ids = tx.connection.scalars(select(steps.c.id).filter_by(letter=letter)).all()
        for change_id in undoable_changes(
            tx.connection, request.form.get("undo", ""), request.session.person
        ):
            changed_steps = {
                revision.id
                for revision in revisions(tx.connection, change_id)
                if revision.table == steps.name
            }
            if changed_steps != {max(step_ids, default=0)}:
                raise UserError("letters.moved_on")
            tx.undo(change_id)
            erase_texts(tx, [subject_of(max(step_ids))])
        return letter

    return request.redirect(
        f"{PATH}/{run_idempotent(request, work)}?done={submission_key(request)}"
    )
