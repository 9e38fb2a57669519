"""Counts the people behind a case (a citizen's report), treating equal contacts as one person.

Only the staff's own actions use this. If joining a case did, anybody could type a telephone number
and learn from the count whether its owner has reported.
"""

from sqlalchemy import Connection, select

from hub.errors import UserError
from hub.settings import Settings
from office.casework.feedback import identity, store
from office.casework.feedback.tables import Reporter, reporters
from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.kit.zalo.consent import mobile_number


def recount(tx: Change, settings: Settings, case_id: int) -> None:
    """Count the people behind a case and those merged into it, each contact once."""
    query = select(reporters).where(reporters.c.feedback.in_(store.with_merged(case_id)))
    rows = fetch_all(tx.connection, Reporter, query)
    people = {_address(tx.connection, settings, row) or row.id for row in rows}
    store.amend(tx, case_id, people=max(1, len(people)))


def first_contacts(connection: Connection, settings: Settings, ids: list[int]) -> dict[int, str]:
    """Return by case the number or address of its first reporter, where there is one."""
    query = select(reporters).where(reporters.c.feedback.in_(ids), reporters.c.decides)
    return {
        reporter.feedback: address
        for reporter in fetch_all(connection, Reporter, query)
        if (address := _address(connection, settings, reporter))
    }


def _address(connection: Connection, settings: Settings, reporter: Reporter) -> str:
    try:
        contact = identity.contact_of(connection, settings, reporter)
    except UserError:  # sealed by a key that is lost
        return ""
    return mobile_number(contact.phone) or contact.phone or contact.email.lower()
