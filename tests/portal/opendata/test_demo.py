"""The demonstration's files before the validators."""

import httpx
import pytest

from tests.nghitruong.cli.demo_helpers import demo
from tests.nghitruong.cli.running import running
from tests.portal.opendata import judges
from tests.support.pace import PATIENCE
from tests.support.servers import wait_until


@judges.outside
@pytest.mark.long
@pytest.mark.timeout(600)
def test_every_file_of_the_demonstration_is_valid(tmp_path) -> None:
    with (
        running(*demo(tmp_path / "data", "--json")) as served,
        httpx.Client(base_url=served.told()["portal"], timeout=PATIENCE) as browser,
    ):
        feeds = ("/feeds/sessions.atom", "/feeds/resolutions.atom")
        wait_until(lambda: all("<entry>" in browser.get(it).text for it in feeds), 5 * PATIENCE)
        found = judges.harvest(browser)
    for url, content in found.items():
        judges.assert_readable(url, content)
    assert judges.rows(next(it for url, it in found.items() if url.endswith("/petitions.csv")))
    assert judges.faults(found) == []
