"""What `test_views.py` shares with other tests."""

import re

from sqlalchemy import select

from office.decisions.library.act_import import jobs
from office.decisions.library.act_import.queue_views import PATH
from office.decisions.library.act_import.tables import queued_files
from office.kit.files.tables import files
from office.kit.jobs.worker import Worker
from tests.office.decisions.library.act_import.samples import zip_of
from tests.office.kit.files.sending import patch


def post(backoffice, path, **fields):
    token = re.search(r'data-token="([^"]+)"', backoffice.clerk.open(PATH).text)[1]
    return backoffice.clerk.browser.post(f"{PATH}/{path}", data={"token": token, **fields})


def upload(backoffice, members, **fields):
    """Put files into the queue, unread."""
    content = zip_of(members)
    answer = post(
        backoffice, "uploads", name="acts.zip", size=len(content), declared="yes", **fields
    )
    patch(backoffice.clerk, answer.headers["location"], 0, content)
    Worker(backoffice.office, backoffice.doors.settings, [jobs.RECEIVE]).run_due()


def imported(backoffice, members, **fields):
    upload(backoffice, members, **fields)
    backoffice.work()
    return backoffice.clerk.open(PATH).text


def decide(backoffice, **fields):
    return backoffice.clerk.fill_in(f"{PATH}?page=1", **fields)


def states(backoffice):
    return [state for (state,) in backoffice.rows(queued_files, "state")]


def count_stored(backoffice):
    with backoffice.office.connect() as connection:
        return len(connection.execute(select(files)).all())
