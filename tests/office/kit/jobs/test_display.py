"""A session's page reports only that session's jobs."""

from types import SimpleNamespace

from db.engine import write
from office.kit.jobs import JobKind, enqueue
from office.kit.jobs.args import SessionArgs
from office.kit.jobs.display import recent_jobs

KIND = JobKind("test", lambda job: None, args=SessionArgs)


def test_jobs_of_other_sessions_neither_show_nor_crowd_out_its_own(backoffice):
    person, user = SimpleNamespace(person="C1"), SimpleNamespace(language="vi")
    request = SimpleNamespace(session=person, user=user, now=backoffice.now)
    with write(backoffice.office) as connection:
        for session in (1, 2, 2, 2):
            enqueue(connection, KIND, SessionArgs(session), owner="C1")
        found = [recent_jobs(connection, request, [KIND], session=it) for it in (1, 2, 3)]
    assert list(map(len, found)) == [1, 3, 0]
