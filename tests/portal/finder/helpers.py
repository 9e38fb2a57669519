"""What `test_search.py` shares with other tests."""

from urllib.parse import urlencode

from lxml import html


def hits(citizen, **query: object) -> list[str]:
    answer = citizen.open(f"/search?{urlencode(query)}").raise_for_status()
    return html.fromstring(answer.text).xpath("//ol[@class='rs']/li/a/@href")
