"""A browser signs in through oidc-provider. To it, localhost and 127.0.0.1 are different sites."""

import subprocess
from pathlib import Path

import pytest
from msgspec.structs import force_setattr, replace
from playwright.sync_api import expect

from office.council.sso.slice import check_provider
from office.kit.connections import ServiceError
from tests.hub.auth.hall import ADMIN, PASSWORD
from tests.office.council.sso.hubs import connect
from tests.office.in_browser_helpers import look_at
from tests.office.kit.register.in_browser_helpers import page, press
from tests.office.kit.register.stock import on_sqlite
from tests.support.browsing import ROOT

__all__ = ["page"]
pytestmark = [pytest.mark.slow, on_sqlite]
SECRET = "a+b/c:d%e f~="
OTHER_METHODS = [pytest.param(it, marks=pytest.mark.long) for it in ("client_secret_post", "none")]


@pytest.fixture(params=["client_secret_basic", *OTHER_METHODS])
def hub(request, backoffice):
    script = Path(__file__).with_name("provider.mjs")
    callback = f"{backoffice.origin}/sign-in/sso/callback"
    command = [ROOT / "scripts/node", script, callback, SECRET, request.param]
    with subprocess.Popen(
        command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
    ) as node:
        issuer = next(line for line in node.stdout if line.startswith("http")).strip()
        connect(backoffice, issuer, "hdnd", "" if request.param == "none" else SECRET)
        yield backoffice


def sign_in_at_provider(page, is_first=True):
    page.wait_for_url("**/interaction/*")
    page.fill("[name=login]", "quantri")
    page.fill("[name=password]", "any")
    page.get_by_role("button", name="Sign-in").click()
    if is_first:
        page.get_by_role("button", name="Continue").click()


def device_cookie(page):
    return next(it["value"] for it in page.context.cookies() if it["name"] == "nt-device")


def test_link_and_sign_in_through_an_outside_provider(page, hub):
    check_provider(hub.office, hub.doors.settings)
    if hub.doors.settings.oidc_client_secret:  # a public client has none to mistype
        with pytest.raises(ServiceError) as refused:
            check_provider(hub.office, replace(hub.doors.settings, oidc_client_secret="mistyped"))
        assert refused.value.reason == "connections.denied"

    hub.staff(ADMIN)
    page.set_viewport_size({"width": 390, "height": 844})
    page.goto("/sign-in/staff")
    device = device_cookie(page)
    page.click("[form=sso]")
    page.get_by_role("link", name="Cancel").click()
    page.wait_for_url("**/finish?*")
    expect(page.get_by_role("alert")).to_contain_text("access_denied")
    look_at(page, "sso-cancelled")
    page.fill("#login", ADMIN)
    page.fill("#password", PASSWORD)
    page.fill("#code", hub.code())
    with page.expect_navigation():
        page.keyboard.press("Enter")
    page.goto("/account")
    page.get_by_role("button", name="Liên kết tài khoản").click()
    sign_in_at_provider(page)
    page.wait_for_url("**/account")
    expect(page.locator(".identity")).to_contain_text("quantri")
    look_at(page, "sso-account")

    press(page, "[action^='/sign-out'] button")
    force_setattr(hub.doors.settings, "idle_minutes", 15)  # which needs `auth_time`
    page.click("[form=sso]")
    sign_in_at_provider(page, is_first=False)  # although the provider remembers the user
    page.wait_for_url("**/sso/code?*")
    look_at(page, "sso-code")
    hub.later(30)
    page.fill("#code", hub.code())
    press(page, ".gold")
    assert page.url == f"{hub.origin}/office/admin/backups"  # there is no recovery sheet yet
    assert device_cookie(page) == device
    page.goto("/office/admin/connections/sso")
    expect(page.locator(f"[value='{hub.origin}/sign-in/sso/callback']")).to_be_visible()
    page.goto(f"/office/people/{ADMIN}")
    look_at(page, "sso-person")
    press(page, "#unlink button")
    assert page.url == f"{hub.origin}/sign-in/staff"
