"""What tests share: a hub for each, and browsers that are started once for many of them."""

import gc
import os
import secrets
from collections.abc import AsyncIterator, Generator, Iterator
from pathlib import Path

import pytest
import pytest_asyncio
from hypothesis import HealthCheck, find, settings, strategies
from playwright import async_api, sync_api
from playwright.async_api import Browser
from playwright.sync_api import Browser as SyncBrowser
from playwright.sync_api import sync_playwright
from sqlalchemy import Engine

import hatch_build
from db.engine import OFFICE_FILE
from nghitruong.demo.office import install_demo_hooks
from office.kit import processes
from office.kit.database.engine import open_office
from tests.hub.forked import ForkedFunctionChild, ForkedHub, start_server
from tests.hub.served import Hub, a_hub
from tests.support.browsing import QUICK, ROOT, started
from tests.support.compiled import shared_templates, sharing_statements
from tests.support.machine import require
from tests.support.migrated import lay_out, migrated_files, replay_migrations
from tests.support.pace import PATIENCE_MS, Pace
from tests.support.servers import REPEATED_ON_POSTGRES, Postgres, RedisServer, running

pytest_plugins = [
    "tests.support.failures",
    "tests.support.machine",
    "tests.support.no_cover",
    "tests.support.page_loading",
    "tests.support.parallel",
    "tests.support.scanner",
    "tests.support.selection",
    "tests.support.suites",
    "tests.support.summary",
]

# Hubs of tests pass on no sound and no picture unless a test wants them to.
os.environ["NO_PROGRESS"] = "1"  # or stderr would depend on the machine's speed
os.environ["ORT_DISABLE_TELEMETRY"] = "1"  # for tests that load onnxruntime themselves
os.environ["NGHITRUONG_MEDIA"] = "off"
os.environ["NGHITRUONG_PORTAL"] = "off"  # all hubs would want its one port
os.environ["NGHITRUONG_PORTAL_ALONE_SECONDS"] = "0"  # tests kill hubs, and leave nothing behind

# How long an example takes says something about the machine; a test's own time limit ends it.
settings.register_profile(
    "exploring", deadline=None, derandomize=False, suppress_health_check=[HealthCheck.too_slow]
)
settings.register_profile(
    "repeatable", settings.get_profile("exploring"), derandomize=True, database=None
)
settings.load_profile("exploring" if "EXPLORE" in os.environ else "repeatable")

# Playwright's assertions ignore a page's default timeout, and would give up after five seconds.
async_api.expect.set_options(timeout=PATIENCE_MS)
sync_api.expect.set_options(timeout=PATIENCE_MS)


def pytest_sessionstart(session: pytest.Session) -> None:
    if session.config.option.workers > 1:
        start_server()  # one for all workers, which loads the product while pytest collects
    install_demo_hooks()
    shared_templates()
    replay_migrations()


@pytest.hookimpl(wrapper=True)
def pytest_collection() -> Generator[None, object, object]:
    """Modules and tests stay to the end: looking for garbage among them only takes time."""
    gc.disable()
    try:
        return (yield)
    finally:
        # The first search makes Hypothesis look for what refers to its generator of random
        # numbers, and it would not find that among frozen objects.
        find(strategies.none(), lambda _: True)
        gc.collect()
        gc.freeze()
        gc.set_threshold(5000)  # most of what a page makes is gone by itself before then
        gc.enable()


def pytest_collection_finish(session: pytest.Session) -> None:
    if session.config.option.workers > 1:
        migrated_files()  # once, before the workers are forked


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Browser tests are not traced, and run on the loop on which the shared browser was started."""
    for item in items:
        fixtures = getattr(item, "fixturenames", ())
        if "browser" in fixtures:
            item.add_marker(pytest.mark.asyncio(loop_scope="session"), append=False)
        if "browser" in fixtures or "chromium" in fixtures:
            item.add_marker(pytest.mark.no_cover)


@pytest.fixture(params=["any_pace", pytest.param("timed", marks=pytest.mark.soak)])
def pace(request: pytest.FixtureRequest) -> Pace:
    """The bars of time and smoothness, which hold where the test has the machine to itself."""
    return Pace(judged=request.param == "timed")


@pytest_asyncio.fixture(scope="session", loop_scope="session")
async def shared_browser() -> AsyncIterator[Browser]:
    async with started(QUICK) as browser:
        yield browser


@pytest_asyncio.fixture(loop_scope="session")
async def browser(shared_browser: Browser) -> AsyncIterator[Browser]:
    """A browser in which nothing is open; whatever a test leaves open is closed."""
    yield shared_browser
    for context in shared_browser.contexts:
        await context.close()


@pytest.fixture(scope="module")
def chromium() -> Iterator[SyncBrowser]:
    """A browser that waits by itself. No test with a loop runs while it is open."""
    require("chromium")
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(**QUICK)
        yield browser
        browser.close()


@pytest.fixture(scope="module", autouse=True)
def forked_readers() -> Iterator[None]:
    """Tables are read in a forked child. The kit's test of that child overrides this fixture."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(processes, "FunctionChild", ForkedFunctionChild)
        yield


@pytest.fixture(scope="session")
def bundled() -> None:
    """The screens' scripts are those of the sources."""
    hatch_build.bundle_when_stale(ROOT)


@pytest.fixture
def hub(tmp_path: Path, bundled: None) -> Iterator[Hub]:
    """A hub of the test's own, which it prepares and starts."""
    with a_hub(tmp_path, ForkedHub, NGHITRUONG_LANGUAGE="vi") as made:
        yield made


@pytest.fixture(scope="module")
def postgres() -> Iterator[Postgres]:
    with running(Postgres()) as server:
        yield server


@pytest.fixture(scope="session")
def office_postgres(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Postgres]:
    """One server for all office tests, with a migrated database that each gets a copy of."""
    with running(Postgres(fsync="off")) as server:
        engine = open_office(tmp_path_factory.mktemp("office"), server.new_database("migrated"))
        engine.connect().close()
        engine.dispose()
        yield server


@pytest.fixture(params=["sqlite", REPEATED_ON_POSTGRES])
def office_url(request: pytest.FixtureRequest) -> Iterator[str]:
    """The `database_url` of `office_db`; empty for the file in `tmp_path`."""
    if request.param == "sqlite":
        yield ""
        return
    server, name = request.getfixturevalue("office_postgres"), secrets.token_hex(8)
    yield server.new_database(name, "TEMPLATE migrated STRATEGY FILE_COPY")
    server.drop_database(name)


@pytest.fixture
def office_db(tmp_path: Path, office_url: str) -> Iterator[Engine]:
    """An empty office database with all tables; the test runs on SQLite and on PostgreSQL."""
    if not office_url:
        lay_out(tmp_path / OFFICE_FILE)
    engine = sharing_statements(open_office(tmp_path, office_url))
    yield engine
    engine.dispose()


@pytest.fixture
def redis() -> Iterator[RedisServer]:
    with running(RedisServer()) as server:
        yield server
