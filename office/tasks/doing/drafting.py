"""What a body has written on a task, and the draft that it goes on with."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.catalogue import text
from office.kit.tables.cells import tidy
from office.tasks import reporting
from office.tasks.doing.evidence import EVIDENCE, LETTERS
from office.tasks.doing.forms import LONGEST, ReportForm
from office.tasks.records import helpers_of
from office.tasks.rules import ReportState, Status
from office.tasks.tables import extensions, reports

if TYPE_CHECKING:
    from collections.abc import Mapping

    from sqlalchemy import Connection, RowMapping

    from office.kit.changes import Change
    from office.kit.files.evidence import Kept
    from office.tasks.doing.visiting import Doer

WORDS = ("text", "claim", "amount_done", "notation")
UNDATED = date.min  # of a paper's draft until the clerk has typed its day


class Written:
    """The reports that a visitor may read, the latest first. A lead reads its helpers' too."""

    def __init__(self, connection: Connection, who: Doer) -> None:
        hold, self.who = who.hold, who
        helping = helpers_of(connection, hold.task["id"]) if hold.leads and not hold.lost else ()
        bodies = [hold.body.body, *(one["body"] for one in helping)]
        found = select(reports).filter_by(task=hold.task["id"]).where(reports.c.body.in_(bodies))
        rows = connection.execute(found.order_by(reports.c.id.desc())).mappings().all()
        rows = [one for one in rows if self._still_theirs(one)]
        self.given = [one for one in rows if one["state"] != ReportState.DRAFT]
        own = [one for one in rows if one["body"] == hold.body.body]
        drafts = (one for one in own if one["state"] == ReportState.DRAFT)
        self.draft = next((one for one in drafts if one["on_paper"] == who.on_paper), None)
        self.last = next((one for one in own if one["state"] != ReportState.DRAFT), None)
        self.returned = self.last if self.last and self.last["state"] == "returned" else None
        # The next report starts from its draft, or mends the one that was returned.
        self.start = self.draft or (self.returned if hold.open and not who.on_paper else None)
        self.files = EVIDENCE.of(connection, [it["id"] for it in (*self.given, self.draft) if it])
        asked = select(extensions).filter_by(task=hold.task["id"], body=hold.body.body)
        self.asked = connection.execute(asked.order_by(extensions.c.id.desc())).all()
        own_letters = not hold.lost or who.on_paper
        self.letters = LETTERS.of(connection, [one.id for one in self.asked if own_letters])

    def _still_theirs(self, report: RowMapping) -> bool:
        """Somebody who was named for another body's task reads no more of it afterwards."""
        who = self.who
        if not who.hold.lost or who.link or who.on_paper or report["owner"] == who.by.actor:
            return True
        return report["unit"] in {one.unit for one in who.ask.here.posts()}

    def files_of(self, report: Mapping[Any, Any] | None) -> list[Any]:
        return [one for one in self.files if report and one.row_id == str(report["id"])]

    def form(self, *, merged: bool = True) -> ReportForm:
        ask, hold, start = self.who.ask, self.who.hold, self.start
        stored = start and {**start, "day": None if start["day"] == UNDATED else start["day"]}
        sent = dict(ask.form)
        if "amount_done" in sent:  # people type the unit too: "12 trạm"
            sent["amount_done"] = tidy(sent["amount_done"]).removesuffix(hold.task["amount_of"])
        form = ReportForm(ask.here.language, sent or None, stored if merged else None)
        if not self.who.on_paper:
            del form["day"]
        if not (hold.leads and hold.task["amount"]):
            del form["amount_done"]
        return form

    def says(self, report: RowMapping | None, said: Mapping[str, Any], digests: set[str]) -> bool:
        """Say that a report has these words, and these files among its own."""
        same = report is not None and all(report[it] == said[it] for it in WORDS if it in said)
        return same and digests <= {one.file for one in self.files_of(report)}

    def repeats(self, said: Mapping[str, Any], uploads: Kept) -> bool:
        """Say that this form was sent before: its words are the report that waits."""
        waiting = self.last if self.last and self.last["state"] == ReportState.SENT else None
        return not self.draft and self.says(waiting, said, {digest for digest, _ in uploads})


def save(c: Change, written: Written, said: Mapping[str, Any], uploads: Kept) -> int:
    """Keep words and files in the draft, which begins as the report that was returned."""
    who, start = written.who, written.start
    values = ({name: start[name] for name in WORDS} if start else {}) | dict(said)
    if who.on_paper:
        values["day"] = said.get("day", start and start["day"]) or UNDATED
    draft = reporting.draft(c, who.hold.task["id"], who.hold.body, on_paper=who.on_paper, **values)
    if not written.draft:
        EVIDENCE.amend(c, draft, [(one.file, one.name) for one in written.files_of(start)], "")
    EVIDENCE.amend(c, draft, uploads, who.ask.form.get("remove", ""))
    return draft


def as_typed(written: Written) -> dict[str, Any]:
    """Return a form that nobody can mend any more. What no field understands joins the text."""
    form, ask = written.form(merged=False), written.who.ask
    form.validate()
    words, *others = form.fields.values()
    unread = [f"{it.label.text}: {it.typed}" for it in others if it.errors]
    said = "\n".join([words.typed, *unread]).replace("\0", "").strip()[: 10 * LONGEST]
    values = form.data | {"claim": form.data["claim"] or Status.NOT_DONE}
    values["text"] = said or text(ask.here.language, "doing.files_only")
    return values | ({"day": min(values["day"] or ask.today, ask.today)} if "day" in values else {})
