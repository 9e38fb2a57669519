"""What `test_conclusions.py` shares with other tests."""

from lxml.html import fromstring


def publish(clerk, path: str) -> None:
    inputs = fromstring(clerk.open(path).text).xpath("//input[@form='publish']")
    assert clerk.fill_in(path, **{it.name: it.get("value") for it in inputs}).status_code == 303
