"""The page of one task with its report, the same for everybody who may report on it."""

from sqlalchemy import select
from starlette.responses import Response

from hub.catalogue import text
from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.casework.tasks import notifications, store
from office.casework.tasks import reports as task_reports
from office.casework.tasks.doing import drafts
from office.casework.tasks.doing.access import TaskVisitor, get_visitor
from office.casework.tasks.doing.drafts import TaskReports, get_reports
from office.casework.tasks.doing.evidence import EVIDENCE, LETTERS
from office.casework.tasks.doing.forms import ReportForm
from office.casework.tasks.doing.roles import just_ended
from office.casework.tasks.escalation.steps import load_for_lead
from office.casework.tasks.merged_words import merged_words_of
from office.casework.tasks.permissions import get_readable
from office.casework.tasks.rules import ReportState, Status
from office.casework.tasks.tables import extensions, reports
from office.kit.changes import Change, Revision, change, revisions
from office.kit.files.evidence import IMAGE_TYPES, StoredFiles, send_attachment
from office.kit.formats import format_number, parse_id
from office.kit.hooks import Slot
from office.kit.registry import load_sections
from office.kit.rights import actor_of
from office.kit.shortcuts import or_404, truthy_or_404
from office.papers.outgoing.operations import State
from office.papers.outgoing.queries import not_withheld
from office.papers.outgoing.tables import outgoing
from office.papers.paperwork.store import load_editions
from office.sessions.documents.redaction.outbound import send_outbound


def asking_paper(request: PageRequest) -> Response:
    """Send the issued paper that asks for the work, or its correction."""
    role = get_reports(request, request.db).who.role
    if role.lost or role.task.status == Status.WITHDRAWN:
        raise NotFound
    asking = outgoing.c.id == role.task.paper, outgoing.c.state == State.ISSUED
    [first] = truthy_or_404(load_editions(request.db, *asking, *not_withheld()))
    paper = first.current
    return send_outbound(request, or_404(paper.pdf), paper.notation.replace("/", "-"))


def page(
    request: PageRequest,
    form: ReportForm | None = None,
    refusal: UserError | None = None,
    *,
    late: bool = False,
) -> Response:
    """Show a task with the form of its report. `late` says that the task takes no more reports."""
    written = get_reports(request, request.db)
    role, task = written.who.role, written.who.role.task
    sees_escalation = role.leads and not (role.lost or written.who.on_paper)
    values = {
        "in_grace": role.lost and just_ended(request.db, role, request.now),
        "helping": () if role.lost else store.helpers_of(request.db, task.id),
        "merged_words": [] if role.lost else merged_words_of(request.db, task),
        "escalation": load_for_lead(request.db, task, request.today) if sees_escalation else None,
    }
    form, language = form or written.form(), request.user.language
    if refusal and not form.errors:
        form.validate()  # or what no field can read would be shown as empty
    for name, field in form.fields.items():  # a draft may lack them, but a report may not
        field.required = name not in ("notation", "amount_done")
    if role.corrects:
        form["text"].label.text = text(language, "doing.correction_text")
    if "amount_done" in form:
        assert task.amount is not None  # the form has the field only for a task with an amount
        whole = f"{format_number(language, task.amount)} {task.amount_of}".strip()
        form["amount_done"].label.text = text(language, "doing.amount_of", whole=whole)
    sections = load_sections(request, Slot.WORK, task.subject)
    shown = {"form": form, "refusal": refusal, "sections": sections}
    return written.who.show(
        "report.html", written=written, late=late, pictures=IMAGE_TYPES, **shown, **values
    )


def save(request: PageRequest) -> Response:
    before = get_reports(request, request.db)
    try:
        uploads, upload_error = EVIDENCE.keep_uploads(
            request, before.draft.id if before.draft else 0
        )
        with change(request.site.office, before.who.by, request.now) as tx:
            written = get_reports(request, tx.connection)
            if not (who := written.who).role.takes_reports and upload_error:
                raise upload_error  # what is handed in cannot be corrected afterwards
            store_form = _save_draft if who.role.takes_reports else _hand_in
            form, report = store_form(tx, written, uploads)
    except UserError as error:
        return page(request, refusal=error)
    if form is not None or upload_error or not who.role.takes_reports:
        return page(request, form, upload_error, late=not who.role.takes_reports)
    if request.form.get("act") == "send":
        return _send(who, report)
    place = "#evidence" if uploads or "remove" in request.form else ""
    return request.redirect(who.address(who.report, saved=1) + place)


def _send(who: TaskVisitor, report: int) -> Response:
    """Hand in the saved draft, and redirect to the report's page."""
    request = who.request
    with change(request.site.office, who.by, request.now) as tx:
        if store.get_report(tx.connection, report).state == ReportState.DRAFT:
            task_reports.send(tx, report)  # a change of its own, so that undoing leaves the draft
    return request.redirect(who.address(who.report, done=tx.id))


def _save_draft(
    tx: Change, written: TaskReports, uploads: StoredFiles
) -> tuple[ReportForm | None, int]:
    """Save the draft. Return the form if it must be shown again, and the draft's id.

    The files are kept even if the form is not valid.
    """
    request, form = written.who.request, written.form()
    sending, accepted = request.form.get("act") == "send", form.accepted()
    if sending and accepted and written.last and written.repeats(form.data, uploads):
        return None, written.last.id
    digests = {entry.file for entry in written.files_of(written.start)} | {
        value for value, _ in uploads
    }
    if sending and accepted:
        accepted = form.complete(written.who.role.task, request.today, has_files=bool(digests))
    if (
        sending
        and accepted
        and written.start
        and written.has_content(written.returned, form.data, digests)
    ):
        # A returned report may not be sent again unchanged.
        form["text"].errors, accepted = [text(form.language, "doing.unmended")], False
    draft = drafts.save(tx, written, form.data if accepted else {}, uploads)
    if sending and accepted and not request.form.get("anyway"):
        form.question_amount(written.who.role.task)
    is_complete = accepted and not form.errors
    return (None if is_complete else form), draft


def _hand_in(tx: Change, written: TaskReports, uploads: StoredFiles) -> tuple[None, int]:
    """Hand in whatever was typed for a task that has meanwhile ended or changed hands."""
    typed = drafts.as_typed(written)
    if written.repeats(typed, uploads):
        return None, 0
    was_begun = written.draft or just_ended(tx.connection, written.who.role, tx.now)
    has_content = written.draft or uploads or written.who.request.form.get("text", "").strip()
    if not (was_begun and has_content):
        raise UserError("doing.not_taken")
    report = drafts.save(tx, written, typed, uploads)
    task_reports.send(tx, report, as_it_is=True)
    return None, report


def undo(request: PageRequest) -> Response:
    """Take back one's own report or request, unless somebody has gone on with it."""
    acting_user = get_visitor(request, request.db).by
    with change(request.site.office, acting_user, request.now) as tx:
        written, asked = get_reports(request, tx.connection), parse_id(request.form.get("undo", ""))
        who, done = written.who, revisions(tx.connection, asked)
        sent = [revision for revision in done if _is_sending(revision, who.role.task.id)]
        if not (sent and who.role.takes_reports):
            raise UserError("data.not_yours")
        if written.draft and sent[0].table == reports.name:
            raise UserError("data.changed_since")
        notifications.undo(tx, who.role.task.id, tx.undo(asked)[0].at)
    return request.redirect(who.address(who.report))


def _is_sending(revision: Revision, task: int) -> bool:
    """Return whether a revision handed in a report on this task, or asked for more time."""
    after = revision.after or {}
    steps = (reports.name, ReportState.DRAFT, ReportState.SENT), (extensions.name, None, "asked")
    step = revision.table, (revision.before or {}).get("state"), after.get("state")
    return step in steps and after["task"] == task


def file(request: PageRequest) -> Response:
    """Send a file of one of the reports or requests that the visitor may read."""
    written = get_reports(request, request.db)
    return send_attachment(request, [*written.files, *written.letters])


def sent_file(request: PageRequest) -> Response:
    """Hand the council the evidence of any report or request that was sent."""
    task = get_readable(request.db, actor_of(request), parse_id(request.path["id"]))
    sent = select(reports.c.id).filter_by(task=task.id)
    ids = request.db.scalars(sent.where(reports.c.state != ReportState.DRAFT)).all()
    asked = request.db.scalars(select(extensions.c.id).filter_by(task=task.id)).all()
    rows = [*EVIDENCE.of(request.db, ids), *LETTERS.of(request.db, asked)]
    return send_attachment(request, rows)
