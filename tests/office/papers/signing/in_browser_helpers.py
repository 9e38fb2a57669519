"""What `test_in_browser.py` shares with other tests."""

from pathlib import Path

from hub.auth.service import Door
from tests.support.browsing import faults, pictured_now

PICTURES = Path("artefacts/signing")


def look_at(page, name: str) -> None:
    page.wait_for_load_state()
    assert not faults(page)
    pictured_now(page, PICTURES / f"{name}.png")


def enter(page, office, person: str) -> None:
    cookies = office.hub.cookies(person, Door.DESK) | {"nt-language": "vi"}
    page.context.add_cookies(
        [{"name": n, "value": v, "url": office.hub.url} for n, v in cookies.items()]
    )
    page.goto("/office")
