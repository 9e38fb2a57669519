"""The lead asks for more time, or the office enters that it has asked on paper."""

from starlette.responses import Response

from hub.catalogue import text
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.casework.tasks import extensions as task_extensions
from office.casework.tasks.doing.access import TaskVisitor, get_visitor
from office.casework.tasks.doing.drafts import get_reports
from office.casework.tasks.doing.evidence import LETTERS
from office.casework.tasks.doing.forms import ExtensionForm, check_paper_day
from office.casework.tasks.tables import extensions
from office.kit.changes import Change, change
from office.kit.files.evidence import StoredFiles


def page(request: PageRequest) -> Response:
    who = get_reports(request, request.db).who
    waiting = task_extensions.undecided(request.db, who.role.task.id)
    form, error = ExtensionForm(request.user.language, request.form or None), None
    if not who.on_paper:
        del form["day"]
    try:
        _check_may_ask(who)
        if request.form and form.accepted() and check_paper_day(form, who.role.task, request.today):
            return _send(who, form)
        if waiting and not request.form:
            raise UserError("assignments.asked_already")
    except UserError as refused:
        if refused.reason == "assignments.due_not_later":
            form["asked_due"].errors = [text(form.language, refused.reason)]
        else:
            error = refused
    return who.show("extension.html", form=form, refusal=error)


def _check_may_ask(who: TaskVisitor) -> None:
    if not who.role.open:
        raise UserError("doing.moved" if who.role.lost else "tasks.ended")
    if not who.role.leads:
        raise UserError("doing.lead_asks")


def _send(who: TaskVisitor, form: ExtensionForm) -> Response:
    request = who.request
    letters, upload_error = LETTERS.keep_uploads(request, 0)
    if upload_error:
        raise upload_error
    with change(request.site.office, who.by, request.now) as tx:
        _ask(tx, get_visitor(request, tx.connection), form, letters)
    return request.redirect(who.address(who.report, done=tx.id, asked=1))


def _ask(tx: Change, who: TaskVisitor, form: ExtensionForm, letters: StoredFiles) -> None:
    """Store the request, unless the same one is already waiting."""
    _check_may_ask(who)
    typed, task = form.data, who.role.task.id
    reason = f"{typed['reason']} ({typed['notation']})" if typed["notation"] else typed["reason"]
    waiting = task_extensions.undecided(tx.connection, task)
    if waiting and (waiting.asked_due, waiting.reason) == (typed["asked_due"], reason):
        return  # the form came twice
    asked = task_extensions.ask(tx, task, typed["asked_due"], reason)
    LETTERS.amend(tx, asked, letters, "")
    if who.on_paper:
        tx.update(extensions, asked, day=typed["day"])
