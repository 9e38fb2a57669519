"""Finds the tick that confirms a page's flagged personal data."""

from lxml.html import fromstring


def tick_on(page: str) -> str:
    return fromstring(page).xpath("//input[@name='confirmed']/@value")[0]
