"""Who reads and handles letters. No role shows a denouncer: that takes a permit of its own."""

from sqlalchemy import Connection, select

from office.kit.rights import Policy
from office.kit.roles import ADMINISTRATOR
from office.letters.tables import permits
from office.petitions.rights import LEADERS, OFFICE

READ = Policy(all=OFFICE | LEADERS)
KEEP = Policy(all=OFFICE)
GRANT = Policy(all=ADMINISTRATOR)
REVIEW = Policy(all=ADMINISTRATOR | LEADERS)


def has_permit(connection: Connection, person: str) -> bool:
    return connection.scalar(select(permits.c.id).filter_by(id=person)) is not None
