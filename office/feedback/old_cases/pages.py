"""The list of imported cases with their old codes and faults, and taking an import back."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import true

from hub.meeting.base import Refused
from office.feedback import records
from office.feedback.old_cases.importer import IMPORTER, PATH
from office.feedback.old_cases.storing import take_back
from office.feedback.old_cases.tables import origins
from office.feedback.rights import SCREEN
from office.feedback.rules import in_pairs
from office.kit.acts import act_key, act_once, changes_of, done_by
from office.kit.changes import revisions
from office.kit.jobs.telling import recent_jobs
from office.kit.lists import Exporter, ListColumn, Listing, ListPage
from office.kit.rendering import show
from office.kit.written import id_in

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change


class _CodeColumn(ListColumn):
    def show(self, value: str, language: str) -> str:
        return in_pairs(value)


_SOUNDNESS = {it: f"old_cases.{it}" for it in ("sound", "faulty")}
_RECEIVED = ListColumn("received_on", "old_cases.received")
COLUMNS = (
    _CodeColumn("code", "old_cases.code"),
    ListColumn("reference", "old_cases.reference"),
    _RECEIVED,
    ListColumn("file", "old_cases.file"),
    ListColumn("line", "old_cases.line"),
    ListColumn("faults", "old_cases.faults"),
)
LISTING = Listing(
    path=PATH,
    table=origins,
    columns=COLUMNS,
    filters=(ListColumn("soundness", "old_cases.faults", _SOUNDNESS), _RECEIVED),
    views={"old_cases.faulty": "soundness=faulty"},
    sort="-id",
)
EXPORTER = Exporter("old_cases.exporting", "old_cases.title", LISTING, COLUMNS, SCREEN)


def every(ask: Ask, refusal: Refused | None = None) -> Response:
    with ask.site.office.connect() as connection:
        values = {
            "jobs": recent_jobs(connection, ask, [IMPORTER.job, EXPORTER.job]),
            "list": ListPage(connection, ask, LISTING, true()),
            "done": done_by(connection, ask, origins),
            "drafts": IMPORTER.waiting(connection, ask),
        }
    status = 400 if refusal else 200
    return show(ask, "old_cases/list.html", status, importer=IMPORTER, refusal=refusal, **values)


def one(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        origin = records.read(connection, id_in(ask.path["origin"]), origins)
    return ask.go(f"{records.PATH}/{origin['feedback']}")


def undo(ask: Ask) -> Response:
    def work(c: Change) -> bool:
        for made in changes_of(c.connection, ask.form.get("undo", ""), ask.session.person):
            if not any(it.table == origins.name for it in revisions(c.connection, made)):
                raise Refused("data.not_yours")
            take_back(c, made)
        return True

    try:
        act_once(ask, work)
    except Refused as refusal:
        return every(ask, refusal)
    return ask.go(f"{PATH}?done={act_key(ask)}")
