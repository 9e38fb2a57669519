"""One command shows a province with three communes, and their petitions reach it."""

import re
import sqlite3
import subprocess
import sys
from contextlib import closing
from itertools import islice

import httpx
import pytest

from db.engine import OFFICE_FILE
from tests.support.machine import needs
from tests.support.pace import PATIENCE
from tests.support.ports import free_port
from tests.support.servers import wait_until

pytestmark = [
    pytest.mark.slow,
    pytest.mark.no_cover,
    pytest.mark.timeout(600),
    pytest.mark.usefixtures("bundled"),
]
LINKS = 6  # the technician, four clerks and the portal


def get(address):
    url = httpx.URL(address)
    headers = {"host": url.netloc.decode()}
    return httpx.get(url.copy_with(host="127.0.0.1"), headers=headers, timeout=2 * PATIENCE)


def communes_heard(data):
    with closing(sqlite3.connect(data / "councils/huong-giang/data" / OFFICE_FILE)) as office:
        return office.execute("SELECT count(*) FROM exchange_totals").fetchone()[0]


@needs("nginx")
def test_every_printed_link_opens_and_the_levels_are_connected(tmp_path):
    data = tmp_path / "province"
    command = [sys.executable, "-m", "nghitruong", "province", "demo", "--data", str(data)]
    command += ["--port", str(free_port())]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as demo:
        try:
            links = list(islice((line.strip() for line in demo.stdout if "://" in line), LINKS))
            wait_until(lambda: communes_heard(data) == 2, 4 * PATIENCE)
            assert [get(link).status_code for link in links] == [200] * LINKS
            listed = re.findall(r"http://([a-z-]+)\.localhost", get(f"{links[-1]}/communes").text)
            assert {"loc-khe", "phu-tram", "vinh-trach"} <= set(listed)
        finally:
            demo.terminate()
        assert demo.wait(PATIENCE) == 0
