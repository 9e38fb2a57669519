"""Finds the forms on rendered pages, and fills them in as a browser would."""

import json
import re
from collections import deque
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from functools import cached_property
from secrets import token_hex
from urllib.parse import parse_qs, urljoin, urlsplit

import httpx
from lxml import html
from lxml.html import HtmlElement

Values = dict[str, list[str]]

NOT_FOLLOWED = re.compile(
    r"^/(manual|help|static|choose|sign-|pair|desk|tablet|display|verif|api|open311)"
    r"|\.\w{2,7}($|\?)|/(pdf|docx|xlsx|export|files?|download)\b"
)
LIST_OPTIONS = {"view", "sort", "page", "size", "year", "period", "skip", "whose", "workspace", "q"}
DATE = re.compile(r"day|date|due|starts|ends|deadline|from|until|since")
SAMPLES = {"tel": "0912345678", "email": "a@example.org", "number": "1", "numeric": "1"}


def kind_of(url: str) -> str:
    """Return what the addresses of all rows of one table have in common."""
    parts = urlsplit(url)
    asked = sorted(parse_qs(parts.query).keys() - LIST_OPTIONS)
    return "?".join([re.sub(r"[^/]*\d[^/]*", "0", parts.path), *asked[:1]])


@dataclass
class Form:
    url: str  # of its page
    element: HtmlElement

    @property
    def action(self) -> str:
        return urljoin(self.url, self.element.get("action", "")).partition("#")[0]

    @cached_property
    def controls(self) -> list[HtmlElement]:
        """The enabled controls, with those that stand outside the form."""
        named = "[self::input or self::textarea or self::select or self::button][not(@disabled)]"
        id = self.element.get("id", "")
        outside = f" | //*[@form=$id]{named}" if id else ""  # this searches the whole page
        return self.element.xpath(f".//*{named}[not(@form)]{outside}", id=id)

    @property
    def buttons(self) -> list[HtmlElement]:
        """The buttons that post the form, to its own address or to another."""
        return [
            one
            for one in self.controls
            if one.tag == "button"
            and one.get("type", "submit") == "submit"
            and one.get("formmethod", "post") == "post"
        ]

    def action_of(self, button: HtmlElement) -> str:
        return urljoin(self.url, button.get("formaction", self.action)).partition("#")[0]

    @property
    def kind(self) -> str:
        names = {re.sub(r"[-:].*|\d+", "", one.get("name", "")) for one in self.controls}
        return f"{kind_of(self.action)} {' '.join(sorted(names - {'', 'token', 'ask'}))}"

    @property
    def texts(self) -> list[HtmlElement]:
        """The fields that take free text."""
        return [
            one
            for one in self.controls
            if one.get("name")
            and one.get("name") != "code"
            and "readonly" not in one.attrib
            and (one.tag == "textarea" or (one.tag == "input" and not _sample(one)))
            and one.get("type", "text") == "text"
        ]

    def values(self, text: str = "") -> Values:
        """Return what the first button sends, with `text` and samples in the required fields."""
        values: Values = {}
        buttons = [one for one in self.controls if _sends_to_action(one)]
        pressed = [one for one in buttons if "gold" in one.get("class", "")] or buttons
        for one in self.controls:
            if one.get("name") and (one.tag != "button" or [one] == pressed[:1]):
                values.setdefault(one.get("name"), []).extend(_value(one, text))
        return values

    def described(self, values: Values, typed: list[str]) -> Values:
        """Add what the office's script adds. `typed` names the fields that were changed."""
        opened = self.element.xpath("//script[contains(@src, 'safe-forms')]/@data-opened")
        if not opened:
            return values
        sending = {"id": token_hex(8), "opened": int(opened[0]), "typed": typed, "page": "/office"}
        return values | {"_sending": [json.dumps(sending)]}


def _sends_to_action(one: HtmlElement) -> bool:
    return one.tag == "button" and one.get("type") != "button" and not one.get("formaction")


def _sample(one: HtmlElement) -> str:
    """Return a value for a field that takes no prose, or ""."""
    if "dd/mm" in one.get("placeholder", "") or DATE.search(one.get("name", "")):
        return "01/01/2027"
    return SAMPLES.get(one.get("inputmode") or one.get("type"), "")


def _value(one: HtmlElement, text: str) -> list[str]:
    required = bool(text) and ("required" in one.attrib or one.get("aria-required") == "true")
    if one.tag == "select":
        offered = [value for value in one.value_options if value]
        return offered[:1] if required and not one.value else [one.value or ""]
    if one.get("type") in ("checkbox", "radio"):
        return [one.get("value", "on")] if "checked" in one.attrib or required else []
    if one.get("type") == "file":
        return []
    shown = (one.text or "") if one.tag == "textarea" else one.get("value", "")
    return [shown or ((_sample(one) or text) if required else "")]


class Page:
    """A response, with the links and forms that it shows."""

    def __init__(self, response: httpx.Response) -> None:
        self.response, self.status = response, response.status_code
        self.url = str(response.url)
        self.path = response.url.raw_path.decode()  # with the query
        is_html = "html" in response.headers.get("content-type", "")
        self.text = response.text if is_html else ""
        self.tree = html.fromstring(self.text or "<html>")  # a redirect is empty
        self._links: dict[str, dict[str, HtmlElement]] = {}

    @cached_property
    def forms(self) -> list[Form]:
        return [Form(self.url, one) for one in self.tree.xpath("//form[@method='post']")]

    def links(self, xpath: str = "//a") -> dict[str, HtmlElement]:
        """Return these anchors by their path and query, unless they lead to another site."""
        if xpath not in self._links:
            self._links[xpath] = self._find_links(xpath)
        return self._links[xpath]

    def _find_links(self, xpath: str) -> dict[str, HtmlElement]:
        origin = self.url.removesuffix(self.path)
        anchors = (one for one in self.tree.xpath(xpath) if one.get("href", "#")[:1] != "#")
        found = {urljoin(self.url, one.get("href")).partition("#")[0]: one for one in anchors}
        return {url[len(origin) :]: it for url, it in found.items() if url.startswith(f"{origin}/")}

    def words(self, xpath: str = "//main") -> str:
        return " ".join(" ".join(one.text_content() for one in self.tree.xpath(xpath)).split())


def forms_on(response: httpx.Response) -> list[Form]:
    return Page(response).forms


def crawl(client: httpx.Client, starts: Iterable[str], below: str = "/") -> Iterator[Form]:
    """Open one page of each kind, and yield one form of each kind."""
    waiting, seen = deque(starts), set()
    while waiting:
        url = waiting.popleft()
        if not url.startswith(below) or kind_of(url) in seen or NOT_FOLLOWED.search(url):
            continue
        seen.add(kind_of(url))
        response = client.get(url)
        assert not response.is_server_error, url
        if response.is_redirect:
            waiting.append(response.headers["location"])
        if response.status_code != 200 or "html" not in response.headers["content-type"]:
            continue
        page = Page(response)
        for form in page.forms:
            if form.kind not in seen and any(one.tag == "button" for one in form.controls):
                seen.add(form.kind)
                yield form
        waiting.extend(page.links("//a[not(@download)]"))
