"""A dead file store shows in /readyz, and the hub stays in the load balancer."""

import asyncio

import httpx
import pytest

from hub.settings import Settings
from nghitruong.app.store_health import StoreHealth
from tests.hub.served import closed_port
from tests.nghitruong.cli.office_backup_helpers import work
from tests.support.pace import PATIENCE
from tests.support.servers import wait_until

pytestmark = pytest.mark.slow


def test_an_unmounted_folder_fails_only_the_check_that_asks_for_files(hub):
    def ask(query=""):
        return httpx.get(f"{hub.url}/readyz{query}", timeout=PATIENCE)

    hub.prepare()
    work(hub.data)
    share = (hub.data / "files").rename(hub.data / "share")
    (hub.data / "files").mkdir()
    hub.start()
    wait_until(lambda: ask("?files").status_code == 503, PATIENCE)
    assert (ask().status_code, ask().json()) == (200, {"ready": True, "files": False})
    share.rename(hub.data / "files")
    wait_until(lambda: ask("?files").status_code == 200, PATIENCE)


async def test_a_bucket_that_does_not_answer_is_unavailable():
    with closed_port() as port:
        keys = {"s3_access_key": "dummy", "s3_secret_key": "dummy"}
        bucket = Settings(s3_endpoint=f"http://127.0.0.1:{port}", s3_bucket="council", **keys)
        health = StoreHealth(bucket)
        checking = asyncio.create_task(health.run())
        await asyncio.to_thread(wait_until, lambda: not health.available, PATIENCE)
        checking.cancel()
