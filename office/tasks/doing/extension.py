"""The lead asks for more time, or the office enters that it has asked on paper."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.catalogue import text
from hub.errors import UserError
from office.kit.changes import change
from office.tasks import extensions as task_extensions
from office.tasks.doing.access import Doer, doer
from office.tasks.doing.drafts import get_reports
from office.tasks.doing.evidence import LETTERS
from office.tasks.doing.forms import ExtensionForm, well_dated
from office.tasks.tables import extensions

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change
    from office.kit.files.evidence import StoredFiles


def page(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        who = get_reports(request, connection).who
        waiting = task_extensions.undecided(connection, who.hold.task["id"])
    form, error = ExtensionForm(request.user.language, request.form or None), None
    if not who.on_paper:
        del form["day"]
    try:
        _check(who)
        if request.form and form.accepted() and well_dated(form, who.hold.task, request.today):
            return _send(who, form)
        if waiting and not request.form:
            raise UserError("assignments.asked_already")
    except UserError as refused:
        if refused.reason == "assignments.due_not_later":
            form["asked_due"].errors = [text(form.language, refused.reason)]
        else:
            error = refused
    return who.show("extension.html", form=form, refusal=error)


def _check(who: Doer) -> None:
    if not who.hold.open:
        raise UserError("doing.moved" if who.hold.lost else "tasks.ended")
    if not who.hold.leads:
        raise UserError("doing.lead_asks")


def _send(who: Doer, form: ExtensionForm) -> Response:
    request = who.ask
    letters, unfit = LETTERS.keep_uploads(request, 0)
    if unfit:
        raise unfit
    with change(request.site.office, who.by, request.now) as tx:
        _ask(tx, doer(request, tx.connection), form, letters)
    return request.redirect(who.address(who.report, done=tx.id, asked=1))


def _ask(tx: Change, who: Doer, form: ExtensionForm, letters: StoredFiles) -> None:
    _check(who)
    said, task = form.data, who.hold.task["id"]
    reason = f"{said['reason']} ({said['notation']})" if said["notation"] else said["reason"]
    waiting = task_extensions.undecided(tx.connection, task)
    if waiting and (waiting["asked_due"], waiting["reason"]) == (said["asked_due"], reason):
        return  # the form came twice
    asked = task_extensions.ask(tx, task, said["asked_due"], reason)
    LETTERS.amend(tx, asked, letters, "")
    if who.on_paper:
        tx.update(extensions, asked, day=said["day"])
