"""The page of one task with its report, the same for everybody who may report on it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.catalogue import text
from hub.errors import NotFound, UserError
from office.kit.changes import change, revisions
from office.kit.files.content import send_file
from office.kit.files.evidence import IMAGE_TYPES, send_attachment
from office.kit.formats import format_number, parse_id
from office.kit.hooks import Slot
from office.kit.registry import load_sections
from office.kit.rights import actor_of
from office.kit.shortcuts import or_404, truthy_or_404
from office.outgoing.operations import State
from office.outgoing.queries import not_withheld
from office.outgoing.tables import outgoing
from office.paperwork.store import load_editions
from office.tasks import reports as task_reports
from office.tasks import store
from office.tasks.doing import drafts
from office.tasks.doing.access import Doer, doer
from office.tasks.doing.drafts import TaskReports, get_reports
from office.tasks.doing.evidence import EVIDENCE, LETTERS
from office.tasks.doing.roles import just_ended
from office.tasks.escalation.steps import as_lead_sees
from office.tasks.permissions import get_readable
from office.tasks.rules import ReportState, Status
from office.tasks.tables import extensions, reports

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change, Revision
    from office.kit.files.evidence import StoredFiles
    from office.tasks.doing.forms import ReportForm


def asking_paper(request: PageRequest) -> Response:
    """Send the issued paper that asks for the work, or its correction."""
    with request.site.office.connect() as connection:
        hold = get_reports(request, connection).who.hold
        if hold.lost or hold.task["status"] == Status.WITHDRAWN:
            raise NotFound
        asking = outgoing.c.id == hold.task["paper"], outgoing.c.state == State.ISSUED
        [first] = truthy_or_404(load_editions(connection, *asking, *not_withheld()))
        paper = first.current
    return send_file(request, or_404(paper.pdf), paper.notation.replace("/", "-"))


def page(
    request: PageRequest,
    form: ReportForm | None = None,
    refusal: UserError | None = None,
    *,
    late: bool = False,
) -> Response:
    with request.site.office.connect() as connection:
        written = get_reports(request, connection)
        hold, task = written.who.hold, written.who.hold.task
        urged = hold.leads and not (hold.lost or written.who.on_paper)
        values = {
            "in_grace": hold.lost and just_ended(connection, hold, request.now),
            "helping": () if hold.lost else store.helpers_of(connection, task["id"]),
            "ladder": as_lead_sees(connection, task, request.today) if urged else None,
        }
    form, language = form or written.form(), request.user.language
    if refusal and not form.errors:
        form.validate()  # or what no field can read would be shown as empty
    for name, field in form.fields.items():  # a draft needs none, yet none is "optional"
        field.required = name not in ("notation", "amount_done")
    if hold.corrects:
        form["text"].label.text = text(language, "doing.correction_text")
    if "amount_done" in form:
        whole = f"{format_number(language, task['amount'])} {task['amount_of']}".strip()
        form["amount_done"].label.text = text(language, "doing.amount_of", whole=whole)
    sections = load_sections(request, Slot.WORK, task["subject"])
    shown = {"form": form, "refusal": refusal, "sections": sections}
    return written.who.show(
        "report.html", written=written, late=late, pictures=IMAGE_TYPES, **shown, **values
    )


def save(request: PageRequest) -> Response:
    """Keep the files and the draft, and send it if that was asked."""
    with request.site.office.connect() as connection:
        before = get_reports(request, connection)
    try:
        uploads, unfit = EVIDENCE.keep_uploads(request, before.draft["id"] if before.draft else 0)
        with change(request.site.office, before.who.by, request.now) as tx:
            written = get_reports(request, tx.connection)
            if not (who := written.who).hold.takes_reports and unfit:
                raise unfit  # what is handed in cannot be mended afterwards
            keep = _draft if who.hold.takes_reports else _hand_in
            form, report = keep(tx, written, uploads)
    except UserError as error:
        return page(request, refusal=error)
    if form is not None or unfit or not who.hold.takes_reports:
        return page(request, form, unfit, late=not who.hold.takes_reports)
    if request.form.get("act") == "send":
        return _send(who, report)
    place = "#evidence" if uploads or "remove" in request.form else ""
    return request.redirect(who.address(who.report, saved=1) + place)


def _send(who: Doer, report: int) -> Response:
    request = who.ask
    with change(request.site.office, who.by, request.now) as tx:
        if store.read(tx.connection, report, reports)["state"] == ReportState.DRAFT:
            task_reports.send(tx, report)  # a change of its own, so that undoing leaves the draft
    return request.redirect(who.address(who.report, done=tx.id))


def _draft(tx: Change, written: TaskReports, uploads: StoredFiles) -> tuple[ReportForm | None, int]:
    """Return the form if it must be shown again. Its files are kept in any case."""
    request, form = written.who.ask, written.form()
    sending, accepted = request.form.get("act") == "send", form.accepted()
    if sending and accepted and written.last and written.repeats(form.data, uploads):
        return None, written.last["id"]
    digests = {entry.file for entry in written.files_of(written.start)} | {
        value for value, _ in uploads
    }
    if sending and accepted:
        accepted = form.complete(written.who.hold.task, request.today, has_files=bool(digests))
    if (
        sending
        and accepted
        and written.start
        and written.says(written.returned, form.data, digests)
    ):
        form["text"].errors, accepted = [text(form.language, "doing.unmended")], False
    draft = drafts.save(tx, written, form.data if accepted else {}, uploads)
    if sending and accepted and not request.form.get("anyway"):
        form.question_amount(written.who.hold.task)
    return None if accepted and not form.errors else form, draft


def _hand_in(tx: Change, written: TaskReports, uploads: StoredFiles) -> tuple[None, int]:
    """The task has ended or changed hands under somebody's hands: the office gets all they had."""
    said = drafts.as_typed(written)
    if written.repeats(said, uploads):
        return None, 0
    begun = written.draft or just_ended(tx.connection, written.who.hold, tx.now)
    if not (begun and (written.draft or uploads or written.who.ask.form.get("text", "").strip())):
        raise UserError("doing.not_taken")
    report = drafts.save(tx, written, said, uploads)
    task_reports.send(tx, report, as_it_is=True)
    return None, report


def undo(request: PageRequest) -> Response:
    """Take back one's own report or request, unless somebody has gone on with it."""
    with request.site.office.connect() as connection:
        acting_user = doer(request, connection).by
    with change(request.site.office, acting_user, request.now) as tx:
        written, asked = get_reports(request, tx.connection), parse_id(request.form.get("undo", ""))
        who, done = written.who, revisions(tx.connection, asked)
        sent = [revision for revision in done if _sends(revision, who.hold.task["id"])]
        if not (sent and who.hold.takes_reports):
            raise UserError("data.not_yours")
        if written.draft and sent[0].table == reports.name:
            raise UserError("data.changed_since")
        tx.undo(asked)
    return request.redirect(who.address(who.report))


def _sends(revision: Revision, task: int) -> bool:
    after = revision.after or {}
    steps = (reports.name, ReportState.DRAFT, ReportState.SENT), (extensions.name, None, "asked")
    step = revision.table, (revision.before or {}).get("state"), after.get("state")
    return step in steps and after["task"] == task


def file(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        written = get_reports(request, connection)
    return send_attachment(request, [*written.files, *written.letters])


def sent_file(request: PageRequest) -> Response:
    """Hand the council the evidence of any report or request that was sent."""
    with request.site.office.connect() as connection:
        task = get_readable(connection, actor_of(request), parse_id(request.path["id"]))
        sent = select(reports.c.id).filter_by(task=task["id"])
        ids = connection.scalars(sent.where(reports.c.state != ReportState.DRAFT)).all()
        asked = connection.scalars(select(extensions.c.id).filter_by(task=task["id"])).all()
        rows = [*EVIDENCE.of(connection, ids), *LETTERS.of(connection, asked)]
    return send_attachment(request, rows)
