"""An incoming paper's own page, and what its clerk and its assignee do there."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from db.engine import write
from hub.auth import accounts
from hub.clock import hall_time
from hub.meeting.base import Refused
from office.documents.pipeline.traces import NO_NAME
from office.exchange.erasing import erase_arrived
from office.exchange.tables import inbox
from office.incoming import book, signatures
from office.incoming.listing import STATE
from office.incoming.tables import READ, State, checks, incoming
from office.kit.acts import act_once
from office.kit.files.attachments import Attachments
from office.kit.lists import ListColumn
from office.kit.register.history import story_of
from office.kit.rendering import show
from office.kit.tables.cells import written
from office.registers.asking import ask_first, remark_in
from office.registers.books import IN
from office.registers.rights import KEEP
from office.registers.secrecy import erase_entry
from office.tasks.giving.given import given_for
from office.tasks.giving.secrecy import forget

if TYPE_CHECKING:
    from sqlalchemy import RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change

FILES = Attachments(incoming, IN, READ, KEEP, signatures.RECEIVE)
NAMES = ("sender", "notation", "dated", "arrived", "handler", "instruction", "due", "receipt")
TOLD = (
    STATE,
    ListColumn("title", "incoming.heading"),
    *(ListColumn(it, f"incoming.{it}") for it in (*NAMES, "outcome", "note")),
)


def page(ask: Ask, refusal: Refused | None = None) -> Response:
    with ask.site.office.connect() as connection:
        row = book.asked_paper(connection, ask)
        story = story_of(connection, ask, incoming, row["id"], TOLD)
        package = connection.execute(select(inbox).filter_by(incoming=row["id"])).first()
    files = FILES.panel(ask, row)
    values = {"paper": row, "story": story, "files": files, "today": hall_time(ask.now).date()}
    values |= {"checked": signatures.checked(ask, files.files), "refusal": refusal}
    values |= {"given": given_for(ask, f"document:{row['id']}"), "package": package}
    mine = row["assignee"] == ask.session.person
    return show(ask, "incoming/paper.html", 400 if refusal else 200, mine=mine, **values)


def act(ask: Ask) -> Response:
    """Sign for a paper, or say that it is dealt with."""

    def work(c: Change) -> int:
        row = book.asked_paper(c.connection, ask)
        if row["state"] not in (State.NEW, State.ASSIGNED):
            raise Refused("outgoing.moved_on")
        if ask.form.get("act") == "receive":
            name = accounts.find(ask.site.doors, ask.session.person).name
            return book.amend(c, row, receipt=f"{name}, {written(hall_time(c.now).date())}")
        return book.amend(c, row, state=State.DONE, outcome=remark_in(ask, "outcome"))

    try:
        act_once(ask, work)
    except Refused as refusal:
        return page(ask, refusal)
    return ask.go(ask.here.path)


def check_again(ask: Ask) -> Response:
    """A signer may have become known since, or their certificate revoked."""
    shown = FILES.panel(ask, _asked(ask))
    with write(ask.site.office) as connection:
        for digest in {one.file for one in shown.files if one.type == "pdf"}:
            signatures.check_anew(connection, digest, ask.session.person)
    return ask.go(shown.page)


def give_back(ask: Ask) -> Response:
    def do(c: Change, why: str) -> None:
        book.amend(c, book.asked_paper(c.connection, ask), state=State.RETURNED, outcome=why)

    return ask_first(ask, "incoming.give_back", _asked(ask)["title"], do)


def erase(ask: Ask) -> Response:
    row = _asked(ask)

    def do(c: Change, _: str) -> None:
        blank = dict.fromkeys(("notation", "note", "instruction", "outcome", "identity"), "")
        digests = erase_entry(c, incoming, row["id"], title=NO_NAME, **blank)
        erase_arrived(c, row["id"])
        forget(c, [f"document:{row['id']}"])
        c.connection.execute(checks.delete().where(checks.c.digest.in_(digests)))
        book.amend(c, book.asked_paper(c.connection, ask), state=State.RETURNED)

    return ask_first(ask, "registers.erase", row["title"], do, why=False)


def _asked(ask: Ask) -> RowMapping:
    with ask.site.office.connect() as connection:
        return book.asked_paper(connection, ask)
