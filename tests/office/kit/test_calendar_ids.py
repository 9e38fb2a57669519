"""A calendar event keeps its id when the hub's address changes."""

from types import SimpleNamespace

from db.engine import write
from hub.auth.audit import ActingUser
from hub.settings import Settings
from office.kit.calendar_ids import STORE_HOST, CalendarIds
from office.kit.changes import change
from office.kit.database.tables import changes
from office.kit.notices.tables import mailbox, sent_events

OLD, NEW = (Settings(origins=(f"https://{host}",)) for host in ("192.168.1.10", "hdnd.example"))


def test_ids_outlast_the_address_and_differ_between_councils(office_db):
    def ids(settings: Settings) -> list[str]:
        with office_db.connect() as connection:
            return [*map(CalendarIds(connection, settings).of, ("meeting-7", "meeting-8"))]

    with change(office_db, ActingUser("VP01", ""), 1) as tx:
        tx.insert(mailbox, person="VP01", address="", language="vi", muted="")
        tx.connection.execute(sent_events.insert().values(key="meeting-7", host=""))
    sent, new = ids(OLD)
    assert sent == "meeting-7@192.168.1.10"
    STORE_HOST.run(SimpleNamespace(office=office_db, settings=OLD))
    assert ids(NEW) == [sent, new]
    with write(office_db) as connection:  # another council, at the same address
        connection.execute(changes.update().values(at=2))
    assert ids(OLD)[1] != new
