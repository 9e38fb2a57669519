"""What `test_forms_sent.py` shares with other tests."""

import re
import sqlite3
from contextlib import closing, contextmanager

import httpx
import pytest

from hub.auth.service import Door
from office.kit.registry import pages
from tests.pictures.council import CLERK, Council, prepared, serving
from tests.support.form_walk import crawl
from tests.support.pace import PATIENCE

# These end the walker's sign-in, start processes, or reach other machines.
NOT_SENT = re.compile(
    r"/(sign-out|account|preferences|office/(rehearsal|settings|backups|connections))"
)
NOT_THE_CLERKS = "/office/units/acts"  # the list's selection has this action for readers too
NO_JOBS = """
    UPDATE job SET due_at = NULL;
    CREATE TRIGGER no_new AFTER INSERT ON job BEGIN UPDATE job SET due_at = NULL; END;
"""


@pytest.fixture  # one for each test, since a walk turns switches off
def council(tmp_path_factory, bundled):
    made = Council(tmp_path_factory.mktemp("forms") / "data", lambda *told: prepared(*told)[1])
    with closing(sqlite3.connect(made.house.site.office.url.database)) as database:
        database.executescript(NO_JOBS)  # a worker would take the processor, and change pages
    with serving(made):
        yield made


@contextmanager
def signed_in(council, person):
    cookies = council.cookies(person, Door.DESK) if person else {}
    headers = {"origin": council.url}
    with httpx.Client(
        base_url=council.url, cookies=cookies, headers=headers, timeout=PATIENCE
    ) as client:
        yield client


def office_forms(council, below):
    routes = (page.path.replace("{session}", str(council.number)) for page in pages() if page.get)
    with signed_in(council, CLERK) as clerk:
        # The first meeting that the walk finds has been held, and can no longer be edited.
        planned = f"/office/meetings/{council.planned_meeting}/edit"
        found = crawl(clerk, [planned, *(path for path in routes if "{" not in path)], below)
        allowed = (form for form in found if not form.action.endswith(NOT_THE_CLERKS))
        return [form for form in allowed if not NOT_SENT.search(form.action)]
