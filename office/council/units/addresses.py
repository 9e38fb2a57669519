"""Reads and stores a body's own e-mail address."""

from sqlalchemy import Connection, select

from office.council.units.tables import contacts
from office.kit.changes import Change, history


def address_of(connection: Connection, name: str) -> str:
    return connection.scalar(select(contacts.c.address).filter_by(name=name)) or ""


def remember_address(tx: Change, name: str, address: str) -> None:
    if existing := tx.connection.scalar(select(contacts.c.id).filter_by(name=name)):
        tx.update(contacts, existing, address=address)
    elif address:
        tx.insert(contacts, name=name, address=address)


def earlier_address(connection: Connection, name: str) -> str:
    """Return the address that a body had before it first got its present one."""
    row = connection.execute(select(contacts).filter_by(name=name)).first()
    if row is None:
        return ""
    for revision in history(connection, contacts, row.id):
        if revision.after and revision.after["address"] == row.address:
            return str(revision.before["address"]) if revision.before else ""
    return ""
