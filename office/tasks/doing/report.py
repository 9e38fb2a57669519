"""The page of one task with its report, the same for everybody who may report on it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.catalogue import text
from hub.meeting.base import Refused
from office.kit.changes import change, revisions
from office.kit.files.evidence import PICTURES, send_among
from office.kit.rights import actor_of, require
from office.kit.written import id_in, number
from office.tasks import records, reporting
from office.tasks.doing import drafting
from office.tasks.doing.drafting import Written
from office.tasks.doing.evidence import EVIDENCE, LETTERS
from office.tasks.doing.holding import just_ended
from office.tasks.doing.visiting import Doer, doer
from office.tasks.escalation.steps import as_lead_sees
from office.tasks.rights import READ
from office.tasks.rules import ReportState, Status
from office.tasks.tables import extensions, reports

if TYPE_CHECKING:
    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change, Revision
    from office.kit.files.evidence import Kept
    from office.tasks.doing.forms import ReportForm


def admitted(ask: Ask, connection: Connection) -> Written:
    """A link has ended with the body's task, except to hand in what was being written."""
    written = Written(connection, who := doer(ask, connection))
    ended = who.link and (who.hold.lost or who.hold.task["status"] == Status.WITHDRAWN)
    if ended and not ((ask.form or written.draft) and just_ended(connection, who.hold, ask.now)):
        raise Refused("doing.link_ended")
    return written


def page(
    ask: Ask, form: ReportForm | None = None, refusal: Refused | None = None, *, late: bool = False
) -> Response:
    with ask.site.office.connect() as connection:
        written = admitted(ask, connection)
        hold, task = written.who.hold, written.who.hold.task
        urged = hold.leads and not (hold.lost or written.who.on_paper)
        values = {
            "in_grace": hold.lost and just_ended(connection, hold, ask.now),
            "helping": () if hold.lost else records.helpers_of(connection, task["id"]),
            "ladder": as_lead_sees(connection, task, ask.today) if urged else None,
        }
    form, language = form or written.form(), ask.here.language
    if refusal and not form.errors:
        form.validate()  # or what no field can read would be shown as empty
    for name, field in form.fields.items():  # a draft needs none, yet none is "optional"
        field.required = name not in ("notation", "amount_done")
    if "amount_done" in form:
        whole = f"{number(language, task['amount'])} {task['amount_of']}".strip()
        form["amount_done"].label.text = text(language, "doing.amount_of", whole=whole)
    status, shown = 400 if refusal or form.errors else 200, {"form": form, "refusal": refusal}
    return written.who.show(
        "report.html", status, written=written, late=late, pictures=PICTURES, **shown, **values
    )


def save(ask: Ask) -> Response:
    """Keep the files and the draft, and send it if that was asked."""
    with ask.site.office.connect() as connection:
        before = admitted(ask, connection)
    try:
        uploads, unfit = EVIDENCE.keep_uploads(ask, before.draft["id"] if before.draft else 0)
        with change(ask.site.office, before.who.by, ask.now) as c:
            written = admitted(ask, c.connection)
            if not (who := written.who).hold.open and unfit:
                raise unfit  # what is handed in cannot be mended afterwards
            form, report = (_draft if who.hold.open else _hand_in)(c, written, uploads)
    except Refused as refusal:
        return page(ask, refusal=refusal)
    if form is not None or unfit or not who.hold.open:
        return page(ask, form, unfit, late=not who.hold.open)
    if ask.form.get("act") == "send":
        return _send(who, report)
    place = "#evidence" if uploads or "remove" in ask.form else ""
    return ask.go(who.address(who.report, saved=1) + place)


def _send(who: Doer, report: int) -> Response:
    ask = who.ask
    with change(ask.site.office, who.by, ask.now) as c:
        if records.read(c.connection, report, reports)["state"] == ReportState.DRAFT:
            reporting.send(c, report)  # a change of its own, so that undoing leaves the draft
    return ask.go(who.address(who.report, done=c.id))


def _draft(c: Change, written: Written, uploads: Kept) -> tuple[ReportForm | None, int]:
    """Return the form if it must be shown again. Its files are kept in any case."""
    ask, form = written.who.ask, written.form()
    sending, accepted = ask.form.get("act") == "send", form.accepted()
    if sending and accepted and written.last and written.repeats(form.data, uploads):
        return None, written.last["id"]
    digests = {one.file for one in written.files_of(written.start)} | {it for it, _ in uploads}
    if sending and accepted:
        accepted = form.complete(written.who.hold.task, ask.today, has_files=bool(digests))
    if (
        sending
        and accepted
        and written.start
        and written.says(written.returned, form.data, digests)
    ):
        form["text"].errors, accepted = [text(form.language, "doing.unmended")], False
    draft = drafting.save(c, written, form.data if accepted else {}, uploads)
    return None if accepted else form, draft


def _hand_in(c: Change, written: Written, uploads: Kept) -> tuple[None, int]:
    """The task has ended or changed hands under somebody's hands: the office gets all they had."""
    said = drafting.as_typed(written)
    if written.repeats(said, uploads):
        return None, 0
    begun = written.draft or just_ended(c.connection, written.who.hold, c.now)
    if not (begun and (written.draft or uploads or written.who.ask.form.get("text", "").strip())):
        raise Refused("doing.not_taken")
    report = drafting.save(c, written, said, uploads)
    reporting.send(c, report, as_it_is=True)
    return None, report


def undo(ask: Ask) -> Response:
    """Take back one's own report or request, unless somebody has gone on with it."""
    with ask.site.office.connect() as connection:
        by = doer(ask, connection).by
    with change(ask.site.office, by, ask.now) as c:
        written, asked = admitted(ask, c.connection), id_in(ask.form.get("undo", ""))
        who, done = written.who, revisions(c.connection, asked)
        sent = [one for one in done if _sends(one, who.hold.task["id"])]
        if not (sent and who.hold.open):
            raise Refused("data.not_yours")
        if written.draft and sent[0].table == reports.name:
            raise Refused("data.changed_since")
        c.undo(asked)
    return ask.go(who.address(who.report))


def _sends(one: Revision, task: int) -> bool:
    after = one.after or {}
    steps = (reports.name, ReportState.DRAFT, ReportState.SENT), (extensions.name, None, "asked")
    step = one.table, (one.before or {}).get("state"), after.get("state")
    return step in steps and after["task"] == task


def file(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        written = admitted(ask, connection)
    return send_among(ask, [*written.files, *written.letters])


def sent_file(ask: Ask) -> Response:
    """Hand the council the evidence of any report or request that was sent."""
    with ask.site.office.connect() as connection:
        task = require(actor_of(ask), READ, records.read(connection, id_in(ask.path["id"])))
        sent = select(reports.c.id).filter_by(task=task["id"])
        ids = connection.scalars(sent.where(reports.c.state != ReportState.DRAFT)).all()
        asked = connection.scalars(select(extensions.c.id).filter_by(task=task["id"])).all()
        found = [*EVIDENCE.of(connection, ids), *LETTERS.of(connection, asked)]
    return send_among(ask, found)
