"""What an administrator does after an upgrade for the staff whom only a session lists."""

from sqlalchemy import Engine

from db.accounts import account
from db.engine import write
from hub.app.session_index import SessionIndex
from hub.auth import accounts


def tick_duties(live: Engine) -> None:
    """Give each listed clerk the duty. The audit log stays as it was released."""
    outlines = SessionIndex(live).outlines().values()
    with write(live) as connection:
        for person, roles in (it for outline in outlines for it in outline.origins.by_duty.items()):
            duties = roles | (accounts.stored_duties(connection, person) or frozenset())
            theirs = account.update().filter_by(person=person)
            connection.execute(theirs.values(standing=" ".join(sorted(duties))))
