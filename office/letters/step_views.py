"""The form of a step, and its undo."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.catalogue import LANGUAGES, text
from hub.clock import localtime
from hub.errors import UserError
from office.kit.acts import run_idempotent, submission_key, undoable_changes
from office.kit.changes import revisions
from office.kit.council.workspace_sql import in_workspace
from office.kit.forms.views import save_form
from office.letters import operations, store
from office.letters.form_privacy import scrub_form, show_filled
from office.letters.forms import StepForm
from office.letters.identity import Identities
from office.letters.papers import SERIES, subject_of
from office.letters.permissions import KEEP
from office.letters.rules import Act, State, after
from office.letters.store import PATH
from office.letters.tables import letters, steps
from office.paperwork.store import erase_texts
from office.petitions.directory import Directory

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row, RowMapping
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change

TYPED = ("body", "notation", "text")
ASKED = {
    Act.TRANSFER: ("body",),
    Act.GUIDE: ("body",),
    Act.URGE: ("body",),
    Act.ANSWER: ("day", "notation"),
    Act.SUSPEND: ("day", "notation"),
    Act.RESUME: ("day", "notation"),
    Act.HAND_BACK: ("day",),
}
EXPLAINED = (Act.GUIDE, Act.RETURN, Act.FILE, Act.ANSWER, Act.OBJECT, Act.TELL, Act.REOPEN)


def step(request: PageRequest) -> Response:
    if letter := save_form(request, partial(_form, request), partial(_take, request)):
        return request.redirect(f"{PATH}/{letter}?done={submission_key(request)}")
    with request.site.office.connect() as connection:
        row, form = store.get_letter(connection, request, KEEP), _form(request, connection)
        answer = (
            _last(connection, row["id"], Act.ANSWER) if row["state"] == State.ANSWERED else None
        )
    if request.form:
        form.accepted()
    scrub_form(request, form, row["writer"], TYPED)
    earlier = _is_earlier(request)
    values = {"letter": row, "act": _act(request), "answer": answer, "earlier": earlier}
    return show_filled(request, form, "step", f"{PATH}/{row['id']}", **values)


def _last(connection: Connection, letter: int, action: Act) -> Row[Any] | None:
    query = select(steps).filter_by(letter=letter, act=action).order_by(steps.c.id.desc())
    return connection.execute(query).first()


def _act(request: PageRequest) -> Act:
    if request.query.get("act") not in tuple(Act):
        raise UserError("letters.choose_step")
    return Act(request.query["act"])


def _is_earlier(request: PageRequest) -> bool:
    """Return whether a transfer is only recorded, since its paper was sent long ago."""
    return _act(request) == Act.TRANSFER and "earlier" in request.query


def _form(request: PageRequest, connection: Connection) -> StepForm:
    row, action = store.get_letter(connection, request, KEEP), _act(request)
    after(row, action)
    if request.form and request.form.get("from") != row["state"]:
        raise UserError("letters.moved_on")
    form = StepForm(request.user.language, request.form or None)
    form.first, form.today = row["received"], localtime(request.now).date()
    if action == Act.ANSWER:
        form.first = row["due_from"]  # no answer comes before it was asked for
    if action in (Act.SUSPEND, Act.RESUME):
        form.first = operations.clock_changed_on(connection, row)
    if not request.form:
        form.process(None, data=_offered(connection, row, action) | {"day": form.today})
    form.body.required = action != Act.GUIDE
    form.text.required = action in EXPLAINED or (action, row["state"]) == (
        Act.CLOSE,
        State.EVALUATED,
    )
    form.text.label.text = text(form.language, f"letters.text_{action}")
    wanted = {"text", *ASKED.get(action, ()), *(("capacity", "signer") if action in SERIES else ())}
    if (action, row["state"]) == (Act.URGE, State.MONITORING):
        wanted.remove("body")  # another body would need a transfer, and a limit of its own
    if _is_earlier(request):
        wanted = {"body", "day", "notation", "due"}
        form.day.label.text = text(form.language, "letters.sent_on")
        form.first = row["due_from"] or row["received"]
        if not request.form:
            form.day.data = None
    for name in form.fields.keys() - wanted:
        del form[name]
    return form


def _offered(connection: Connection, row: RowMapping, action: Act) -> dict[str, Any]:
    """Return who signed last, the body that has the matter, and the answer to pass on."""
    latest = select(steps).order_by(steps.c.id.desc()).limit(1)
    as_host = text(LANGUAGES[0], "reception.capacity")  # who signs for one day of reception only
    own = steps.c.letter.in_(select(letters.c.id).where(in_workspace(letters)))
    usual = own, steps.c.signer != "", steps.c.capacity != as_host
    signed = connection.execute(latest.where(*usual)).first()
    answer = _last(connection, row["id"], Act.ANSWER)
    return {
        "capacity": signed.capacity if signed else text(LANGUAGES[0], "letters.usual_capacity"),
        "signer": signed.signer if signed else "",
        "body": store.read(connection, row["earlier"])["body"] if row["earlier"] else "",
        "text": answer.text if answer and action == Act.TELL else "",
    }


def _take(request: PageRequest, tx: Change, form: StepForm) -> int:
    row = store.get_letter(tx.connection, request, KEEP)
    scrub = partial(Identities(tx.connection, request.site.auth.settings).scrub, tx, row["writer"])
    values: dict[str, Any] = form.data
    values |= {name: scrub(values[name]) for name in TYPED if name in values}
    if values.get("body"):
        values["body"] = Directory(tx.connection).body(values["body"])["body"]
    values.setdefault("day", form.today)
    due = values.pop("due", None)
    taken = operations.Step(act=_act(request), **values)
    if _is_earlier(request):
        operations.record_earlier(tx, row["id"], taken, due)
    else:
        operations.take(tx, row["id"], taken)
    return int(row["id"])


def undo(request: PageRequest) -> Response:
    def work(tx: Change) -> int:
        letter = store.get_letter(tx.connection, request, KEEP)["id"]
        last = tx.connection.scalars(select(steps.c.id).filter_by(letter=letter)).all()
        for result in undoable_changes(
            tx.connection, request.form.get("undo", ""), request.session.person
        ):
            own = {
                revision.id
                for revision in revisions(tx.connection, result)
                if revision.table == steps.name
            }
            if own != {max(last, default=0)}:
                raise UserError("letters.moved_on")
            tx.undo(result)
            erase_texts(tx, [subject_of(max(last))])
        return int(letter)

    return request.redirect(
        f"{PATH}/{run_idempotent(request, work)}?done={submission_key(request)}"
    )
