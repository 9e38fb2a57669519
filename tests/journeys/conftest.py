"""The modules' own fixtures, on SQLite only, and a user with a browser."""

import pytest
import pytest_asyncio

from hub.auth.service import DAY
from office.kit.jobs.queue import schedule
from office.kit.registry import job_kinds
from tests.journeys.user import User
from tests.office.conftest import backoffice
from tests.office.secretariat import secretariat
from tests.office.sessions.documents.conftest import papers
from tests.portal.conftest import public, street

__all__ = ["backoffice", "papers", "public", "street"]


@pytest.fixture
def office_url():
    return ""


@pytest.fixture
def office(tmp_path, bundled):
    """A real hub whose periodic jobs are a day away, so that they start no worker process."""
    with secretariat(tmp_path) as made:
        with made.tables() as tables, tables.begin() as connection:
            schedule(connection, job_kinds().values(), made.hub.clock.now() + DAY)
        yield made


@pytest_asyncio.fixture(loop_scope="session")
async def user(browser):
    """Name it last among a test's fixtures, so that the tab closes before its servers do."""
    # The layout is that of 1280 by 720, and a quarter of the pixels are painted.
    async with await browser.new_context(
        reduced_motion="reduce", device_scale_factor=0.5
    ) as context:
        made = await User.at(context)
        yield made
        made.assert_no_faults()
