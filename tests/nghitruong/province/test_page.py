"""The technician's page: who may open it, and an empty server in a real browser."""

import re

import pytest
from starlette.routing import Route
from starlette.testclient import TestClient

from nghitruong.__main__ import main
from nghitruong.province import settings as province_settings
from nghitruong.province.page import TechnicianPage
from nghitruong.province.province import Province
from nghitruong.province.sign_in import SignIn
from tests.support.browsing import QUICK, faults_on, pictured, started
from tests.support.pace import PATIENCE_MS

ORIGIN = "https://quan-tri.hdnd.example"
PASSWORD = "mot mat khau that dai"


@pytest.fixture
def page(tmp_path):
    values = {"name": "tỉnh Hương Giang", "domain": "hdnd.example", "organ_id": "H99.01"}
    province = Province(province_settings.create(tmp_path, values))
    province.register_own()
    page = TechnicianPage(province, SignIn())
    yield page
    page.technicians.close()


def test_every_route_needs_the_sign_in_and_every_form_its_token(page):
    application = page.application()
    routes = [route for route in application.routes if isinstance(route, Route)]
    with TestClient(application, base_url=ORIGIN, follow_redirects=False) as client:
        for route in routes:
            for method in route.methods:
                assert client.request(method, route.path).status_code == 403, route.path
        link = f"/in/{page.sign_in.links.issue()}"
        assert client.get(link).status_code == 200
        assert client.get("/").status_code == 403
        assert client.post(link).status_code == 303
        assert client.post(link).status_code == 403
        token = re.search(r'name="token" value="(\w+)"', client.get("/").text)[1]
        quota = {"action": "quota", "council": "huong-giang", "quota_mb": "7"}
        assert client.post("/act", data=quota).status_code == 403
        sibling = {"origin": "https://tan-phu.hdnd.example"}
        assert (
            client.post("/act", data=quota | {"token": token}, headers=sibling).status_code == 421
        )
        assert page.province.own.record.quota_mb != 7
        client.post("/act", data=quota | {"token": token})
        assert Province(page.province.settings).own.record.quota_mb == 7
        client.post("/out", data={"token": token})
        assert client.get("/").status_code == 403


def test_an_old_link_signs_nobody_in():
    sign_in = SignIn(link_seconds=0)
    assert not sign_in.links.is_valid(sign_in.links.issue())


@pytest.mark.slow
@pytest.mark.no_cover
@pytest.mark.timeout(300)
async def test_from_an_empty_server_to_a_clerks_first_page(provinces, tmp_path, capsys):
    with provinces(language="en") as province:
        province.start()
        async with started(QUICK) as browser:
            page = await browser.new_page(viewport={"width": 1280, "height": 900})
            page.set_default_timeout(2 * PATIENCE_MS)
            await page.goto(province.client.sign_in_link())
            await page.get_by_role("button", name="Sign in").click()
            await page.get_by_role("link", name="Download the set-up links").wait_for()
            await page.get_by_label("Or type a name").fill("1. XÃ TÂN PHÚ\nxã tân phú\n<b>Sịa</b>")
            await page.get_by_role("button", name="Create the councils").click()
            row = page.locator("#council-tan-phu")
            link = await row.locator("code").inner_text()
            refused = await page.get_by_role("alert").inner_text()
            assert "exists already" in refused
            assert '"<b>Sịa</b>" was left out' in refused
            await row.get_by_text("Manage").click()
            assert await faults_on(page) == []
            await pictured(page, tmp_path / "province.png", full_page=True)

            clerk = await browser.new_page()
            clerk.set_default_timeout(2 * PATIENCE_MS)
            await clerk.goto(link)
            await clerk.locator("[name=name]").fill("Văn thư")
            for field in ("password", "again"):
                await clerk.locator(f"[name={field}]").fill(PASSWORD)
            await clerk.locator("[name=again]").press("Enter")
            await clerk.wait_for_url("**/office/setup")
            assert "Hội đồng nhân dân xã Tân Phú" in await clerk.locator("main").inner_text()
            await pictured(clerk, tmp_path / "guide.png", full_page=True)
        assert "has an administrator" in province.act("link", "tan-phu")[0]
        assert province.status("tan-phu").set_up_link == ""
        data = ("--data", str(province.settings.folder))
        assert main(["province", "reset", "tan-phu", "nobody", *data]) == 2
        assert main(["province", "reset", "Xã Tân Phú", "Admin", *data]) == 0
        path = capsys.readouterr().out.strip().partition(str(province.port))[2]
        assert 'name="password"' in province.http("hop-tan-phu").get(path).text
