"""An upgrade ties each stored reply to the opening that its delegate was told."""

import pytest
from msgspec.structs import replace

from db.engine import write
from office.kit.changes import change
from office.planning.convening import mail, queries
from office.planning.convening.tables import replies
from tests.office.council.deadlines.helpers import migrate_again
from tests.office.planning.convening.mail_helpers import ROSTER
from tests.office.planning.convening.notices import SUMMONS
from tests.office.sessions.members.council import BY, at


@pytest.mark.slow
@pytest.mark.both_databases
def test_a_reply_from_before_a_move_holds_no_longer(office_db):
    first, *later = SUMMONS.events
    moved = replace(SUMMONS, events=(replace(first, starts=f"{first.day}T06:45"), *later))
    notices = {"A1": SUMMONS, "A2": moved, "A3": replace(moved, venue="Hội trường B")}
    for day, (person, summons) in enumerate(notices.items(), 18):
        with change(office_db, BY, at(f"11-{day}T09:00")) as tx:
            issue = mail.publish(tx, 1, summons, ROSTER)
            reply = {"session": 1, "person": person, "attends": True, "reason": ""}
            tx.connection.execute(replies.insert().values(**reply, recorded_by="", at=tx.now + 1))
    with write(office_db) as connection:
        connection.exec_driver_sql("ALTER TABLE convening_reply DROP COLUMN opening")
        migrate_again(connection, "convening/0003_tie_replies_to_an_opening")
        assert queries.replies_to(connection, issue).keys() == {"A2", "A3"}
