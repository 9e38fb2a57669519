"""A journey notices a broken page, even where its own steps would pass."""

import pytest

from tests.support.failures import expects_error

PAGE = """<link rel="stylesheet" href="/static/office/missing.css">
<script src="/cut-off.js"></script><script nonce="n">broken()</script><p style="color: red">"""


@pytest.mark.slow
@expects_error("CSP style-src")
@expects_error("missing.css not loaded")
@expects_error("cut-off.js not loaded")
@expects_error("broken is not defined")
async def test_each_kind_of_fault_is_noticed(backoffice, user):
    policy = {"content-security-policy": "default-src 'self' 'nonce-n'"}
    await user.page.route("**/cut-off.js", lambda route: route.abort())
    await user.page.route(
        "**/page", lambda route: route.fulfill(body=PAGE, content_type="text/html", headers=policy)
    )
    async with user.page.expect_event("pageerror", lambda error: "CSP style-src" in error.message):
        with pytest.raises(AssertionError):
            await user.open(backoffice.guest(), "/page")
    assert "cut-off.js: net::" in " ".join(user.faults)
    user.faults.clear()
