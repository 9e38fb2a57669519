"""What a body has written on a task, and the draft that it goes on with."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.catalogue import LANGUAGES, text
from hub.errors import UserError
from office.kit.tables.cells import tidy
from office.tasks import reports as task_reports
from office.tasks.doing.access import doer
from office.tasks.doing.evidence import EVIDENCE, LETTERS
from office.tasks.doing.forms import LONGEST, ReportForm
from office.tasks.doing.roles import just_ended
from office.tasks.rules import ReportState, Status
from office.tasks.store import helpers_of
from office.tasks.tables import extensions, reports

if TYPE_CHECKING:
    from collections.abc import Mapping

    from sqlalchemy import Connection, RowMapping

    from hub.web.requests import PageRequest
    from office.kit.changes import Change
    from office.kit.files.evidence import StoredFiles
    from office.tasks.doing.access import Doer

WORDS = ("text", "claim", "amount_done", "notation")
UNDATED = date.min  # of a paper's draft until the clerk has typed its day


class TaskReports:
    """The reports that a visitor may read, the latest first. A lead reads its helpers' too."""

    def __init__(self, connection: Connection, who: Doer) -> None:
        hold, self.who = who.hold, who
        helping = helpers_of(connection, hold.task["id"]) if hold.leads and not hold.lost else ()
        bodies = [hold.body.body, *(row["body"] for row in helping)]
        result = select(reports).filter_by(task=hold.task["id"]).where(reports.c.body.in_(bodies))
        rows = connection.execute(result.order_by(reports.c.id.desc())).mappings().all()
        rows = [row for row in rows if self._still_theirs(row)]
        self.given = [row for row in rows if row["state"] != ReportState.DRAFT]
        own = [row for row in rows if row["body"] == hold.body.body]
        drafts = (row for row in own if row["state"] == ReportState.DRAFT)
        self.draft = next((draft for draft in drafts if draft["on_paper"] == who.on_paper), None)
        self.last = next((row for row in own if row["state"] != ReportState.DRAFT), None)
        self.returned = self.last if self.last and self.last["state"] == "returned" else None
        # The next report starts from its draft, or mends the one that was returned.
        mends = hold.takes_reports and not who.on_paper
        self.start = self.draft or (self.returned if mends else None)
        self.files = EVIDENCE.of(
            connection, [row["id"] for row in (*self.given, self.draft) if row]
        )
        query = select(extensions).filter_by(task=hold.task["id"], body=hold.body.body)
        self.asked = connection.execute(query.order_by(extensions.c.id.desc())).all()
        own_letters = not hold.lost or who.on_paper
        self.letters = LETTERS.of(connection, [row.id for row in self.asked if own_letters])

    def _still_theirs(self, report: RowMapping) -> bool:
        """Somebody who was named for another body's task reads no more of it afterwards."""
        who = self.who
        if not who.hold.lost or who.link or who.on_paper or report["owner"] == who.by.actor:
            return True
        return report["unit"] in {post.unit for post in who.ask.user.own_posts()}

    def files_of(self, report: Mapping[Any, Any] | None) -> list[Any]:
        return [file for file in self.files if report and file.row_id == str(report["id"])]

    def form(self, *, merged: bool = True) -> ReportForm:
        request, hold, start = self.who.ask, self.who.hold, self.start
        stored = start and {**start, "day": None if start["day"] == UNDATED else start["day"]}
        sent = dict(request.form)
        if "amount_done" in sent:  # people type the unit too: "12 trạm"
            sent["amount_done"] = tidy(sent["amount_done"]).removesuffix(hold.task["amount_of"])
        form = ReportForm(request.user.language, sent or None, stored if merged else None)
        if not self.who.on_paper:
            del form["day"]
        if not (hold.leads and hold.task["amount"]):
            del form["amount_done"]
        return form

    def says(self, report: RowMapping | None, said: Mapping[str, Any], digests: set[str]) -> bool:
        """Say that a report has these words, and these files among its own."""
        same = report is not None and all(
            report[word] == said[word] for word in WORDS if word in said
        )
        return same and digests <= {file.file for file in self.files_of(report)}

    def repeats(self, said: Mapping[str, Any], uploads: StoredFiles) -> bool:
        """Say that this form was sent before: its words are the report that waits."""
        waiting = self.last if self.last and self.last["state"] == ReportState.SENT else None
        return not self.draft and self.says(waiting, said, {digest for digest, _ in uploads})


def save(tx: Change, written: TaskReports, said: Mapping[str, Any], uploads: StoredFiles) -> int:
    """Keep words and files in the draft, which begins as the report that was returned."""
    who, start = written.who, written.start
    values = ({name: start[name] for name in WORDS} if start else {}) | dict(said)
    if who.on_paper:
        values["day"] = said.get("day", start and start["day"]) or UNDATED
    draft = task_reports.draft(
        tx, who.hold.task["id"], who.hold.body, on_paper=who.on_paper, **values
    )
    if not written.draft:
        EVIDENCE.amend(tx, draft, [(file.file, file.name) for file in written.files_of(start)], "")
    EVIDENCE.amend(tx, draft, uploads, who.ask.form.get("remove", ""))
    return draft


def as_typed(written: TaskReports) -> dict[str, Any]:
    """Return a form that nobody can mend any more. What no field understands joins the text."""
    form, request = written.form(merged=False), written.who.ask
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
    """Load the visitor's reports. A link that ended with its task only hands in a last draft."""
    written = TaskReports(connection, who := doer(request, connection))
    ended = who.link and (who.hold.lost or who.hold.task["status"] == Status.WITHDRAWN)
    if ended and not (
        (request.form or written.draft) and just_ended(connection, who.hold, request.now)
    ):
        raise UserError("doing.link_ended")
    return written
