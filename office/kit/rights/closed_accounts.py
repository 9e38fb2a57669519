"""The office's copy of which accounts are closed. Accounts are in the live database."""

from sqlalchemy import ColumnElement, Connection, Engine, inspect, select

from db.accounts import account
from db.engine import locked, read_only_engine
from hub.settings import Settings
from office.kit.rights.tables import closed_account


def account_is_open(person: ColumnElement[str]) -> ColumnElement[bool]:
    return person.not_in(select(closed_account.c.person))


def copy_closed_accounts(live: Engine, connection: Connection) -> None:
    """Update the copy, on a connection without a transaction. Lock only if it differs."""
    with connection.execution_options(begin="BEGIN").begin():
        if set(connection.scalars(select(closed_account.c.person))) == _closed(live):
            return
    with locked(connection):
        connection.execute(closed_account.delete())
        for person in _closed(live):  # read again, so that the last writer has the newest state
            connection.execute(closed_account.insert().values(person=person))


def refresh_closed_accounts(office: Engine, settings: Settings) -> None:
    """Update the copy from a process that does not have the live database open."""
    live = read_only_engine(settings.data_dir, settings.database_url)
    try:
        with office.connect() as connection:
            copy_closed_accounts(live, connection)
    finally:
        live.dispose()


def _closed(live: Engine) -> set[str]:
    with live.connect() as connection:
        if not inspect(connection).has_table(account.name):  # no hub has set it up yet
            return set()
        return set(connection.scalars(select(account.c.person).where(account.c.closed)))
