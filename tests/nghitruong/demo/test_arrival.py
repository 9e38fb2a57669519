"""A visitor who comes in the first seconds waits, and then meets no warning."""

from types import SimpleNamespace

import pytest

from hub.app.devices import DeviceKey, MissingDevices
from nghitruong.demo.web import arrival
from tests.nghitruong.cli.running import running
from tests.support.ports import free_port


@pytest.mark.slow
@pytest.mark.no_cover
@pytest.mark.timeout(180)
@pytest.mark.usefixtures("bundled")
async def test_the_first_views_have_sound_and_a_draft(tmp_path, browser):
    page = await browser.new_page(viewport={"width": 1366, "height": 768})
    page.set_default_timeout(90_000)
    where = "--data", tmp_path / "data", "--port", str(free_port())
    media = {"MEDIA": "serve", "MEDIA_PORT": str(free_port()), "MEDIA_HOSTS": "127.0.0.1"}
    environment = {f"NGHITRUONG_{name}": value for name, value in media.items()}
    with running("demo", *where, **environment, NGHITRUONG_LANGUAGE="vi") as served:
        address = next(line.strip() for line in iter(served.line, "") if "http" in line)
        await page.goto(address)
        await page.locator("[formaction='/demo/roles/chair']").click()
        await page.locator(".top .rec, .top .calm, .top [role=alert]").first.wait_for()
        assert await page.locator(".top .calm, .top [role=alert]").count() == 0
        await page.goto(address)
        async with page.expect_response("**/shelf?*") as first:
            await page.locator("[formaction='/demo/roles/delegate']").click()
        shelf = await (await first.value).json()
        drafts = [paper for paper in shelf["documents"] if paper["kind"] == "draft_resolution"]
        assert [version["number"] for version in drafts[0]["versions"]] == [1, 2]
        await page.close()
        served.stop()


@pytest.mark.parametrize(
    ("state", "seconds", "waits"),
    [("nothing", 59, True), ("nothing", 60, False), ("on", 0, False), ("full", 0, False)],
)
def test_sound_that_never_comes_is_left_to_the_desks_warning(monkeypatch, state, seconds, waits):
    live = SimpleNamespace(
        hybrid=SimpleNamespace(recording_state=state),
        processor=SimpleNamespace(meeting=SimpleNamespace(simulation=True)),
    )
    monkeypatch.setattr(arrival, "monotonic", iter((0, seconds)).__next__)
    hall = arrival.Arrival(SimpleNamespace(current=lambda: live), SimpleNamespace(people=[]))
    assert hall.must_wait(for_draft=False) is waits


def test_only_the_visitors_own_tablet_is_forgotten():
    missing = MissingDevices()
    for person, address in (("own", "10.0.0.1"), ("phone", "10.0.0.2"), ("other", "10.0.0.1")):
        missing.mark_missing(DeviceKey("tablet", person), address, "hub", 0)
    missing.forget_tablets({"own", "phone"}, "10.0.0.1")
    assert [device.person for device in missing.gone()] == ["phone", "other"]
