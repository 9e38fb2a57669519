"""What `test_lending.py` shares with other tests."""

from tests.office.secretariat import Visitor


def leased(tablet: Visitor) -> str:
    answer = tablet.browser.get("/shelf/lease")
    assert answer.json()["seconds"] == 72 * 3600
    assert f"Max-Age={72 * 3600}" in answer.headers["set-cookie"]
    return tablet.cookie("nt-copies") or ""
