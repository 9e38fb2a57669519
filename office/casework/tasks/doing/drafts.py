"""What a body has written on a task, and the draft that it goes on with."""

from collections.abc import Mapping
from datetime import date
from typing import Any

from sqlalchemy import Connection, select

from hub.catalogue import LANGUAGES, text
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.casework.tasks import reports as task_reports
from office.casework.tasks.doing.access import TaskVisitor, get_visitor
from office.casework.tasks.doing.evidence import EVIDENCE, LETTERS
from office.casework.tasks.doing.forms import LONGEST, ReportForm
from office.casework.tasks.doing.roles import just_ended
from office.casework.tasks.rules import ReportState, Status
from office.casework.tasks.store import helpers_of
from office.casework.tasks.tables import TaskExtension, TaskReport, extensions, reports
from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.kit.files.evidence import StoredFiles
from office.kit.tabular.cells import tidy

CONTENT_FIELDS = ("text", "claim", "amount_done", "notation")
UNDATED = date.min  # of a paper's draft until the clerk has typed its day


class TaskReports:
    """The reports that a visitor may read, the latest first. A lead reads its helpers' too.

    `given` are those that were handed in, and `last` is the latest of them by the visitor's body.
    `asked` are that body's requests for more time, and `letters` their files.
    """

    def __init__(self, connection: Connection, who: TaskVisitor) -> None:
        role, self.who = who.role, who
        helping = helpers_of(connection, role.task.id) if role.leads and not role.lost else ()
        bodies = [role.body.body, *(row.body for row in helping)]
        of_bodies = select(reports).filter_by(task=role.task.id).where(reports.c.body.in_(bodies))
        rows = fetch_all(connection, TaskReport, of_bodies.order_by(reports.c.id.desc()))
        rows = [row for row in rows if self._may_read(row)]
        self.given = [row for row in rows if row.state != ReportState.DRAFT]
        own = [row for row in rows if row.body == role.body.body]
        drafts = (row for row in own if row.state == ReportState.DRAFT)
        self.draft = next((draft for draft in drafts if draft.on_paper == who.on_paper), None)
        self.last = next((row for row in own if row.state != ReportState.DRAFT), None)
        self.returned = self.last if self.last and self.last.state == "returned" else None
        # The next report starts from its draft, or corrects the one that was returned.
        corrects_returned = role.takes_reports and not who.on_paper
        self.start = self.draft or (self.returned if corrects_returned else None)
        self.files = EVIDENCE.of(connection, [row.id for row in (*self.given, self.draft) if row])
        query = select(extensions).filter_by(task=role.task.id, body=role.body.body)
        self.asked = fetch_all(connection, TaskExtension, query.order_by(extensions.c.id.desc()))
        own_letters = not role.lost or who.on_paper
        self.letters = LETTERS.of(connection, [row.id for row in self.asked if own_letters])

    def _may_read(self, report: TaskReport) -> bool:
        """Return whether the visitor may read a report of their present or former body.

        Somebody who was only named for another body's task reads just their own reports afterwards.
        """
        who = self.who
        if not who.role.lost or who.link or who.on_paper or report.owner == who.by.actor:
            return True
        return report.unit in {post.unit for post in who.request.user.own_posts()}

    def files_of(self, report: TaskReport | None) -> list[Any]:
        return [file for file in self.files if report and file.row_id == str(report.id)]

    def form(self, *, merged: bool = True) -> ReportForm:
        """Return the report's form, filled with what the request has submitted.

        With `merged`, its stored values are those of the draft, or of the returned report that is
        being corrected.
        """
        request, role, start = self.who.request, self.who.role, self.start
        stored = start.as_dict() if start else None
        if stored and stored["day"] == UNDATED:
            stored["day"] = None
        sent = dict(request.form)
        if "amount_done" in sent:  # people type the unit too: "12 trạm"
            sent["amount_done"] = tidy(sent["amount_done"]).removesuffix(role.task.amount_of)
        form = ReportForm(request.user.language, sent or None, stored if merged else None)
        if not self.who.on_paper:
            del form["day"]
        if not (role.leads and role.task.amount):
            del form["amount_done"]
        return form

    def has_content(
        self, report: TaskReport | None, typed: Mapping[str, Any], digests: set[str]
    ) -> bool:
        """Return whether a report has the typed values, and these files among its own."""
        same = report is not None and all(
            getattr(report, word) == typed[word] for word in CONTENT_FIELDS if word in typed
        )
        return same and digests <= {file.file for file in self.files_of(report)}

    def repeats(self, typed: Mapping[str, Any], uploads: StoredFiles) -> bool:
        """Return whether this form was sent before, as the report that awaits its verdict."""
        waiting = self.last if self.last and self.last.state == ReportState.SENT else None
        return not self.draft and self.has_content(
            waiting, typed, {digest for digest, _ in uploads}
        )


def save(tx: Change, written: TaskReports, typed: Mapping[str, Any], uploads: StoredFiles) -> int:
    """Save values and files in the draft, and return its id.

    A new draft begins as a copy of the report that was returned.
    """
    who, start = written.who, written.start
    values = ({name: getattr(start, name) for name in CONTENT_FIELDS} if start else {}) | dict(
        typed
    )
    if who.on_paper:
        values["day"] = typed.get("day", start and start.day) or UNDATED
    draft = task_reports.draft(tx, who.role.task.id, who.role.body, on_paper=who.on_paper, **values)
    if not written.draft:
        EVIDENCE.amend(tx, draft, [(file.file, file.name) for file in written.files_of(start)], "")
    EVIDENCE.amend(tx, draft, uploads, who.request.form.get("remove", ""))
    return draft


def as_typed(written: TaskReports) -> dict[str, Any]:
    """Return the submitted report's values without refusing any of them.

    This is for a task that ended or changed hands while the form was open, so that its writer can
    no longer correct it. Input that a field cannot read is added to the text.
    """
    form, request = written.form(merged=False), written.who.request
    form.validate()
    words, *others = form.fields.values()
    unread = [f"{field.label.text}: {field.typed}" for field in others if field.errors]
    content = "\n".join([words.typed, *unread]).replace("\0", "").strip()[: 10 * LONGEST]
    values = form.data | {"claim": form.data["claim"] or Status.NOT_DONE}
    values["text"] = content or text(LANGUAGES[0], "doing.files_only")
    return values | (
        {"day": min(values["day"] or request.today, request.today)} if "day" in values else {}
    )


def get_reports(request: PageRequest, connection: Connection) -> TaskReports:
    """Load the reports that the visitor may read.

    Refuse a link whose task was withdrawn or has gone to another body, unless that happened just
    now and there is a last report to hand in.
    """
    who = get_visitor(request, connection)
    written = TaskReports(connection, who)
    link_has_ended = who.link and (who.role.lost or who.role.task.status == Status.WITHDRAWN)
    has_last_words = request.form or written.draft
    if link_has_ended and not (has_last_words and just_ended(connection, who.role, request.now)):
        raise UserError("doing.link_ended")
    return written
