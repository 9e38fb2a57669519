"""Find what people and units were called when an entry was made, from the logged renamings."""

import json
from collections import ChainMap
from collections.abc import Mapping
from typing import NamedTuple

from sqlalchemy import Engine, Table, select

from db.accounts import account
from db.audit import audit
from db.displays import display
from hub.auth.audit import SHEET_HOLDER, AuditAction
from hub.catalogue import text
from office.administration.admin.audit.entries import AUDIT_ROW, Position
from office.kit.database.tables import changed_rows


class Renaming(NamedTuple):
    at: int
    number: int  # of its audit row
    person: str
    before: str


class AccountNames:
    """The names of accounts and displays. `today` has the accounts', ordered by name."""

    def __init__(self, live: Engine) -> None:
        accounts = select(*account.c["person", "name", "login"]).order_by(account.c.name)
        renamings = select(audit).filter_by(act=AuditAction.ACCOUNT_RENAMED)
        with live.connect() as connection:
            # The accounts first: a renaming in between then only repeats the name that was read.
            rows = connection.execute(accounts).all()
            self._displays = {row.id: row.name for row in connection.execute(select(display))}
            self._newest_first = [
                Renaming(row.at, row.number, row.subject, json.loads(row.detail)["before"])
                for row in connection.execute(renamings.order_by(audit.c.number.desc()))
            ]
        self._logins = {row.person: row.login for row in rows}
        self.today = {row.person: self._label(row.person, row.name) for row in rows}

    def at(self, place: Position) -> Mapping[str, str]:
        """Return each person's name and login as they were at a place in the log."""
        former = {
            renaming.person: self._label(renaming.person, renaming.before)
            for renaming in self._newest_first
            if _is_later(renaming, place)
        }
        return ChainMap(former, self.today, self._displays)

    def _label(self, person: str, name: str) -> str:
        return f"{name} ({self._logins.get(person, person)})"


def sheet_holder_name(actor: str, language: str) -> str | None:
    if not actor.startswith(SHEET_HOLDER):
        return None
    return text(language, "audit.sheet_holder", number=actor.removeprefix(SHEET_HOLDER))


class ColumnHistory:
    """The values that one column of a logged office table has had."""

    def __init__(self, office: Engine | None, table: Table, column: str) -> None:
        self._today: dict[int, str] = {}
        self._former: dict[int, list[tuple[int, str]]] = {}  # with the change that ended each
        if office is None:
            return
        query = select(changed_rows).filter_by(table_name=table.name)
        query = query.where(changed_rows.c.before.is_not(None)).order_by(*changed_rows.primary_key)
        with office.connect() as connection:
            self._today = dict(connection.execute(select(table.c.id, table.c[column])).all())
            for row in connection.execute(query):
                values = self._former.setdefault(int(row.row_id), [])
                values.append((row.change, json.loads(row.before)[column]))

    def at(self, id: int, place: Position) -> str:
        """Return a row's value as of an office change. A deleted row has its last value."""
        former = self._former.get(id, [])
        last = self._today.get(id, former[-1][1] if former else f"#{id}")
        return next((value for change, value in former if change > place.number), last)


def _is_later(renaming: Renaming, place: Position) -> bool:
    """Return whether a renaming came after a place in the log.

    Audit rows are compared by number, which no wrong clock disturbs. The office's changes share
    only the time with them.
    """
    if place.position == AUDIT_ROW:
        return renaming.number > place.number
    return renaming.at >= place.at
