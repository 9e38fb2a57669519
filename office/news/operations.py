"""Takes a working copy from its first words to the portal."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.errors import UserError
from office.kit.jobs import enqueue
from office.kit.notices import notify
from office.kit.rights.departures import owner_or_clerks
from office.news.public import PAGES
from office.news.queries import PATH, article_of, edition_key, edition_of, is_on_portal
from office.news.tables import State, drafts
from office.publishing import editions
from office.publishing.secrecy import refuse_secrets
from office.record.transcripts.erasure import OVERWRITE

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Mapping

    from sqlalchemy import Connection, Row

    from office.kit.changes import Change

_BLANK: dict[str, object] = {
    "title": "", "summary": "", "category": "", "body": "", "editor": "", "remark": "",
    "agenda_items": [], "votes": [], "publish_at": None,
}  # fmt: skip


def create(connection: Connection, kind: str, now: int, **values: object) -> int:
    row = _BLANK | {"kind": kind, "state": State.DRAFT, "updated_at": now} | values
    return int(connection.execute(drafts.insert().values(row).returning(drafts.c.id)).scalar_one())


def update(connection: Connection, id: int, **values: object) -> None:
    connection.execute(drafts.update().filter_by(id=id).values(values))


def edit(tx: Change, row: Row[Any], values: Mapping[str, object]) -> None:
    """A changed text needs approval again. The portal keeps what was approved before."""
    if any(row._mapping[name] != value for name, value in values.items()):
        # The to-do for an annulled vote stays until the correction is sent for approval.
        state = State.OUTDATED if row.state == State.OUTDATED else State.DRAFT
        update(tx.connection, row.id, **values, state=state, editor=tx.by.actor, updated_at=tx.now)


def submit(tx: Change, row: Row[Any], publish_at: int, approvers: Iterable[str]) -> None:
    if row.state == State.REVIEW:
        return
    update(
        tx.connection,
        row.id,
        state=State.REVIEW,
        remark="",
        editor=row.editor or tx.by.actor,
        publish_at=publish_at if publish_at > tx.now else None,
    )
    for person in approvers:
        if person != row.editor:
            notify(tx.connection, person, "news.notice_submitted", tx.now, link=f"{PATH}/{row.id}")


def send_back(tx: Change, row: Row[Any], remark: str) -> None:
    if row.state == State.RETURNED and row.remark == remark:
        return
    if row.state != State.REVIEW:
        raise UserError("news.not_in_review")
    if not remark:
        raise UserError("news.remark_needed")
    update(tx.connection, row.id, state=State.RETURNED, remark=remark)
    for person in owner_or_clerks(tx, row.editor):
        notify(tx.connection, person, "news.notice_returned", tx.now, link=f"{PATH}/{row.id}")


def approve(tx: Change, row: Row[Any], shows_at: int = 0) -> None:
    draft = edition_of(row, article_of(tx.connection, row))
    refuse_secrets(tx.connection, draft)
    editions.publish(tx, row.kind, edition_key(row), draft, shows_at)
    update(tx.connection, row.id, state=State.APPROVED, remark="", publish_at=None)


def take_down(tx: Change, row: Row[Any], *, only_waiting: bool) -> None:
    (editions.call_off if only_waiting else editions.withdraw)(tx, row.kind, edition_key(row))
    if row.state in (State.APPROVED, State.OUTDATED):
        update(tx.connection, row.id, state=State.DRAFT)


def delete(tx: Change, row: Row[Any]) -> None:
    if is_on_portal(tx.connection, row, tx.now):
        raise UserError("news.withdraw_first")
    source = None if row.kind == PAGES else row.source  # a ready page is on offer again
    update(tx.connection, row.id, **_BLANK, state=State.DELETED, source=source)


def on_made_secret(tx: Change, session: int, items: Collection[str]) -> None:
    """Erase the working copies that report an item. Publishing erases their editions."""
    rows = tx.connection.execute(select(*drafts.c["id", "agenda_items"]).filter_by(session=session))
    if secret := [row.id for row in rows if not set(items).isdisjoint(row.agenda_items)]:
        for id in secret:
            update(tx.connection, id, **_BLANK, state=State.DELETED)
        enqueue(tx.connection, OVERWRITE)
