"""The lead asks for more time, or the office enters that it has asked on paper."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.catalogue import text
from hub.meeting.base import Refused
from office.kit.changes import change
from office.tasks import extending
from office.tasks.doing.evidence import LETTERS
from office.tasks.doing.forms import ExtensionForm, well_dated
from office.tasks.doing.report import admitted
from office.tasks.doing.visiting import Doer, doer
from office.tasks.tables import extensions

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change
    from office.kit.files.evidence import Kept


def page(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        who = admitted(ask, connection).who
        waiting = extending.undecided(connection, who.hold.task["id"])
    form, refusal = ExtensionForm(ask.here.language, ask.form or None), None
    if not who.on_paper:
        del form["day"]
    try:
        _check(who)
        if ask.form and form.accepted() and well_dated(form, who.hold.task, ask.today):
            return _send(who, form)
        if waiting and not ask.form:
            raise Refused("tasks.asked_already")
    except Refused as refused:
        if refused.reason == "tasks.due_not_later":
            form["asked_due"].errors = [text(form.language, refused.reason)]
        else:
            refusal = refused
    status = 400 if refusal or form.errors else 200
    return who.show("extension.html", status, form=form, refusal=refusal)


def _check(who: Doer) -> None:
    if not who.hold.open:
        raise Refused("doing.moved" if who.hold.lost else "tasks.ended")
    if not who.hold.leads:
        raise Refused("doing.lead_asks")


def _send(who: Doer, form: ExtensionForm) -> Response:
    ask = who.ask
    letters, unfit = LETTERS.keep_uploads(ask, 0)
    if unfit:
        raise unfit
    with change(ask.site.office, who.by, ask.now) as c:
        _ask(c, doer(ask, c.connection), form, letters)
    return ask.go(who.address(who.report, done=c.id, asked=1))


def _ask(c: Change, who: Doer, form: ExtensionForm, letters: Kept) -> None:
    _check(who)
    said, task = form.data, who.hold.task["id"]
    reason = f"{said['reason']} ({said['notation']})" if said["notation"] else said["reason"]
    waiting = extending.undecided(c.connection, task)
    if waiting and (waiting["asked_due"], waiting["reason"]) == (said["asked_due"], reason):
        return  # the form came twice
    asked = extending.ask(c, task, said["asked_due"], reason)
    LETTERS.amend(c, asked, letters, "")
    if who.on_paper:
        c.update(extensions, asked, day=said["day"])
