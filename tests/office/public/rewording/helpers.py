"""What `test_doubts.py` shares with other tests."""

from db.engine import write
from office.kit.jobs.queue import run_now
from office.public.rewording.jobs import REVIEW


def review(backoffice):
    with write(backoffice.office) as connection:
        run_now(connection, REVIEW)
    backoffice.work()
