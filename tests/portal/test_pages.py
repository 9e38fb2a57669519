"""The public page is there only where it is switched on, and brings all its files."""

import re

import pytest
from starlette.applications import Starlette
from starlette.testclient import TestClient

from hub.settings import Settings
from portal.pages import public_routes

pytestmark = pytest.mark.usefixtures("bundled")


def test_the_page_is_off_unless_it_is_switched_on() -> None:
    assert public_routes(Settings()) == []


def test_anybody_gets_the_page_and_its_files_and_no_cookie() -> None:
    client = TestClient(Starlette(routes=public_routes(Settings(public_page=True))))
    files = re.findall(r'"(/static/[^"]+)"', client.get("/").text)
    assert [client.get(path).status_code for path in files] == [200] * 3
    assert client.get("/static/portal/meta.json").status_code == 404
    assert not client.cookies
