"""Gives calendar events ids that outlast the hub's address, and that no other council has.

An event's key names it within one council, such as `meeting-7`. Its id is `key@domain`.
"""

from datetime import timedelta
from urllib.parse import urlsplit

from sqlalchemy import Connection, select

from db.engine import write
from hub.settings import Settings
from office.kit.database.tables import changes
from office.kit.fingerprints import digest_of
from office.kit.jobs import Job, JobKind
from office.kit.notices.tables import sent_events

# Its microsecond tells councils apart, never changes, and moves with a backup.
_FIRST_CHANGE = select(changes.c.at).order_by(changes.c.id).limit(1)


class CalendarIds:
    def __init__(self, connection: Connection, settings: Settings) -> None:
        self._domain = digest_of(str(connection.scalar(_FIRST_CHANGE)))[:24]
        sent = connection.execute(select(*sent_events.c["key", "host"]))
        self._earlier = {key: host or _host_of(settings) for key, host in sent}

    def of(self, key: str) -> str:
        """Return an event's id. One that was sent under the hub's host name keeps that id."""
        return f"{key}@{self._earlier.get(key, self._domain)}"


def _host_of(settings: Settings) -> str:
    return urlsplit(settings.public_origins[0]).hostname or ""


def _store_host(job: Job) -> None:
    with write(job.office) as connection:
        unknown = sent_events.update().filter_by(host="")
        connection.execute(unknown.values(host=_host_of(job.settings)))


STORE_HOST = JobKind("notices.keeping_event_ids", _store_host, every=timedelta(days=1))
