"""Warns that a restored backup lacks what was exchanged with other bodies after it was made."""

from pathlib import Path

from sqlalchemy import select
from sqlalchemy.exc import DBAPIError

from db.engine import OFFICE_FILE, read_only_engine
from hub.catalogue import text
from hub.record import backups
from nghitruong.cli import terminal_language
from office.papers.exchange.tables import inbox, outbox


def has_exchanged(folder: Path) -> bool:
    """Say whether the office in a folder has received or sent any package."""
    try:
        with read_only_engine(folder, name=OFFICE_FILE).connect() as connection:
            return any(connection.scalar(select(box.c.id).limit(1)) for box in (inbox, outbox))
    except DBAPIError:
        return False  # no office, a damaged one, or one older than the exchange


def exchange_warning(copy: Path) -> str:
    """Return what is missing and what to do: senders who heard "arrived" won't repeat unasked."""
    language, at = terminal_language(), backups.made_at(copy.resolve())
    if at is None:
        since = text(language, "cli.restored_since_unknown")
    else:
        since = text(language, "cli.restored_since", hour=f"{at:%H:%M}", day=f"{at:%d/%m/%Y}")
    return text(language, "cli.restored_exchange", since=since)
