"""Takes personal reasons and private details out of the minutes that earlier releases published.

Until this job has been through a session, the portal shows neither its editions' minutes nor its
signed minutes.
"""

from contextlib import suppress
from hashlib import sha256

from msgspec import json
from msgspec.structs import replace
from sqlalchemy import Connection, Engine, select

from db.engine import write
from hub.errors import UserError
from office.decisions.record.account import Account
from office.decisions.record.loader import account_in
from office.decisions.record.minutes.earlier_papers import read_papers, unread_papers
from office.decisions.record.personal_reasons import without_reasons
from office.kit.jobs import Job, JobKind, enqueue
from office.public.publishing.editions import count_change
from office.public.publishing.sessions.shapes import SESSIONS, Session
from office.public.publishing.tables import editions
from office.text.privacy.private_details import mask_private

_UNMENDED = (
    editions.c.kind == SESSIONS,
    editions.c.content.contains('"minutes":{"lines":'),
    ~editions.c.content.contains('"screened":true'),
)


def queue_mending(office: Engine) -> None:
    """Queue the job if there is work for it."""
    with office.connect() as connection:
        if not _sessions(connection):
            return
    with write(office) as connection:
        enqueue(connection, MEND)


def _sessions(connection: Connection) -> list[int]:
    """Return the sessions with editions or papers that are still to be read, the latest first."""
    published = map(int, connection.scalars(select(editions.c.key).where(*_UNMENDED)))
    with_papers = (paper.session for paper in unread_papers(connection) if paper.session)
    return sorted({*published, *with_papers}, reverse=True)


def _mend(job: Job) -> None:
    with job.office.connect() as connection:
        sessions = _sessions(connection)
    for done, session in enumerate(sessions):
        job.progress(done, len(sessions))
        with suppress(UserError):  # a broken journal's minutes stay hidden; the others go on
            account = account_in(job.settings, job.office, session)
            read_papers(job.office, job.settings, account)
            with write(job.office) as connection:
                _mend_editions(connection, account)
                count_change(connection)


def _mend_editions(connection: Connection, account: Account) -> None:
    """Rewrite the minutes in every version of a session. The versions keep their numbers."""
    query = select(*editions.c["id", "content"]).filter_by(key=str(account.session))
    for id, stored in connection.execute(query.where(*_UNMENDED)).all():
        session = json.decode(stored, type=Session)
        assert session.minutes is not None  # the query has selected those with minutes
        lines = (without_reasons(line, account.personal_reasons) for line in session.minutes.lines)
        minutes = replace(session.minutes, lines=tuple(map(mask_private, lines)), screened=True)
        content = json.encode(replace(session, minutes=minutes))
        values = {"content": content.decode(), "digest": sha256(content).hexdigest()}
        connection.execute(editions.update().filter_by(id=id).values(values))


MEND = JobKind("publishing.mending_minutes", _mend, quiet=True)
