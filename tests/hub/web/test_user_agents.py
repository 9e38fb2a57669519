"""A list of sign-ins names each browser in words."""

import pytest

from hub.web.user_agents import browser_name

WEBKIT = "AppleWebKit/537.36 (KHTML, like Gecko)"


@pytest.mark.parametrize(
    ("agent", "name"),
    [
        (f"Mozilla/5.0 (Windows NT 10.0) {WEBKIT} Chrome/130 Safari/537 Edg/130", "Edge, Windows"),
        (f"Mozilla/5.0 (Linux; Android 14) {WEBKIT} Chrome/130 Safari/537", "Chrome, Android"),
        (f"Mozilla/5.0 (iPhone; like Mac OS X) {WEBKIT} Version/17 Safari/604", "Safari, iPhone"),
        ("Mozilla/5.0 (X11; Linux x86_64) Gecko/20100101 Firefox/128.0", "Firefox, Linux"),
        ("python-httpx/0.28", ""),
    ],
)
def test_a_browser_is_named(agent, name):
    assert browser_name(agent) == name
