"""One answer at a time: is it on time, and what has come of the petition?"""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.catalogue import text
from hub.clock import hall_time
from hub.meeting.base import Refused
from hub.web.download import MEDIA_TYPES
from office.deadlines.counting import Deadlines, told
from office.kit.acts import act_key, act_once
from office.kit.changes import version
from office.kit.files.content import send_file
from office.kit.rendering import show
from office.kit.rights import actor_of, require
from office.kit.tables.cells import written
from office.kit.written import id_in
from office.petitions import records
from office.petitions.answering.evidence import evidence_of
from office.petitions.evaluation import flow, pile
from office.petitions.evaluation.forms import Verdict
from office.petitions.evaluation.places import places_of
from office.petitions.evaluation.rights import is_own
from office.petitions.evaluation.rules import DATED, underlined
from office.petitions.evaluation.undoing import just_done, undo
from office.petitions.rights import EVALUATE
from office.petitions.rules import HAS_ANSWER, Confirmation, State
from office.petitions.tables import petitions

if TYPE_CHECKING:
    from datetime import date

    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change

PATH = f"{records.PATH}/evaluation"


def following(ask: Ask, refusal: Refused | None = None) -> Response:
    """Lead to the next answer, or say that none waits."""
    today = hall_time(ask.now).date()
    waiting = pile.waiting(actor_of(ask), today)
    waiting &= pile.reasons(today).get(ask.query.get("only", ""), waiting)
    with ask.site.office.connect() as connection:
        petition = pile.following(connection, waiting, id_in(ask.query.get("after", "")))
        done = just_done(connection, ask)
    if petition and not refusal:
        carried = f"?done={ask.query['done']}" if done else ""
        return ask.go(f"{records.PATH}/{petition}/evaluate{carried}")
    values = {"done": done, "act": ask.query.get("done"), "refusal": refusal, "more": petition}
    return show(ask, "evaluation/none.html", 400 if refusal else 200, **values)


def take_back(ask: Ask) -> Response:
    try:
        undo(ask)
    except Refused as refusal:
        return following(ask, refusal)
    return ask.go(f"{records.PATH}/{id_in(ask.form.get('petition', ''))}/evaluate")


def page(ask: Ask, form: Verdict | None = None, refusal: Refused | None = None) -> Response:
    today, actor = hall_time(ask.now).date(), actor_of(ask)
    with ask.site.office.connect() as connection:
        row = _asked(connection, ask)
        given = flow.answers_to(connection, row["id"])
        values: dict[str, object] = {
            "places": places_of(connection, row, today),
            "evidence": evidence_of(connection, (one["id"] for one in given[:1])),
            "position": pile.position(connection, pile.waiting(actor, today), row["id"]),
            "pile": pile.counts(connection, actor, today),
            "version": version(connection, petitions, row["id"]),
            "done": just_done(connection, ask),
            **_limits(Deadlines(connection), row, today, ask.here.language),
        }
    form = form or Verdict(ask.here.language, {}, today, given[0]["claim_due"] if given else None)
    values |= {"petition": row, "answers": given, "today": today, "refusal": refusal, "form": form}
    values |= {"own": is_own(actor, row), "open": row["state"] in HAS_ANSWER, "dated": DATED}
    values |= {"act": ask.query.get("done")}
    status = 400 if refusal or form.errors else 200
    return show(ask, "evaluation/answer.html", status, underlined=underlined, **values)


def evidence(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        given = flow.answers_to(connection, _asked(connection, ask)["id"])
        files = evidence_of(connection, (one["id"] for one in given))
    if found := next((one for one in files if one.id == id_in(ask.path["file"])), None):
        return send_file(
            ask, found.file, found.name, inline=MEDIA_TYPES.get(found.type, "").startswith("image/")
        )
    raise Refused("doors.no_page")


def decide(ask: Ask) -> Response:
    today = hall_time(ask.now).date()
    form = Verdict(ask.here.language, ask.form, today, None)

    def work(c: Change) -> int | None:
        row = _asked(c.connection, ask)
        if version(c.connection, petitions, row["id"]) != id_in(ask.form.get("version", "")):
            raise Refused("evaluation.changed_meanwhile")
        if not form.holds(
            denied=row["confirmation"] == Confirmation.NOT_DONE and row["state"] == State.EVALUATED
        ):
            return None
        if form.returns:
            flow.give_back(c, row["id"], form.remark.data, today)
        else:
            flow.judge(c, row["id"], today, **form.data)
        return int(row["id"])

    try:
        petition = act_once(ask, work)
    except Refused as refusal:
        return page(ask, form, refusal)
    return ask.go(f"{PATH}?after={petition}&done={act_key(ask)}") if petition else page(ask, form)


def _asked(connection: Connection, ask: Ask) -> RowMapping:
    return require(actor_of(ask), EVALUATE, records.read(connection, id_in(ask.path["id"])))


def _limits(deadlines: Deadlines, row: RowMapping, today: date, language: str) -> dict[str, str]:
    new = row["state"] == State.ANSWERED and row["answered_on"] and not row["due_again"]
    own = told(language, deadlines.due("petition_evaluation", row["answered_on"])) if new else ""
    usual, day = deadlines.due("petition_again", today), flow.due_again(deadlines, row, today)
    kept = text(language, "evaluation.due_kept", day=written(day))
    return {"limit": own, "again": told(language, usual) if day == usual.day else kept}
