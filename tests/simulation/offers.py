"""What a page offers to send: each button of each form, and each place that takes uploads."""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from urllib.parse import urlsplit

from lxml.html import HtmlElement

from tests.simulation.files import content_of
from tests.simulation.people import Person
from tests.simulation.steps import Sending
from tests.support.form_walk import Form, Page, Values

type Files = Mapping[str, tuple[str, bytes]]  # a name and the content, by field

UPLOAD = ("upload", "")
DOWNLOADS = {"xlsx": "template", "docx": "docx|word|template", "json": "json|plan"}
TUS = {"tus-resumable": "1.0.0", "upload-offset": "0"}


@dataclass
class Offer:
    action: str
    button: tuple[str, str]
    element: HtmlElement  # the button, or the upload widget
    form: Form | None = None

    @property
    def label(self) -> str:
        return " ".join(self.element.text_content().split())[:60] if self.form else "a file"

    @property
    def file_fields(self) -> list[HtmlElement]:
        controls = self.form.controls if self.form else ()
        return [one for one in controls if one.get("type") == "file" and one.get("name")]


def offers_on(page: Page) -> list[Offer]:
    offers = [
        Offer(_path(form.action_of(button)), _pair(button), button, form)
        for form in page.forms
        for button in form.buttons
        if button.get("aria-hidden") != "true" and "hidden" not in button.attrib
    ]
    widgets = page.tree.xpath("//*[@class='upload'][@data-action]")
    return offers + [Offer(widget.get("data-action"), UPLOAD, widget) for widget in widgets]


def find_offer(page: Page, sending: Sending) -> Offer | None:
    wanted = (sending.action, tuple(sending.button))
    same = [offer for offer in offers_on(page) if (offer.action, offer.button) == wanted]
    return next((offer for offer in same if offer.label == sending.label), next(iter(same), None))


def send(person: Person, page: Page, offer: Offer, sending: Sending) -> Page:
    """Send a form or an upload as the person's browser would. The answer may be a redirect."""
    files = {
        field: (name, content_of(name, offer.action, _offered_file(person, page, name)))
        for field, name in sending.files.items()
    }
    return post(person, offer, sending, files)


def post(person: Person, offer: Offer, sending: Sending, files: Files) -> Page:
    if offer.form is None:
        return _upload(person, offer, *files["file"])
    values = values_of(offer, sending)
    shown = offer.form.values()
    changed = [name for name, typed in sending.values.items() if typed != shown.get(name)]
    data = offer.form.described(values, changed)
    return Page(person.browser.post(offer.action, data=data, files=files or None))


def values_of(offer: Offer, sending: Sending) -> Values:
    """Return the hidden fields, the typed ones and the pressed button."""
    values = {}
    for one in offer.form.controls if offer.form else ():
        if one.get("name") and one.get("type") == "hidden":
            values.setdefault(one.get("name"), []).append(one.get("value", ""))
    pressed = {offer.button[0]: [offer.button[1]]} if offer.button[0] else {}
    for name, typed in (*sending.values.items(), *pressed.items()):
        values.setdefault(name, []).extend(typed)
    return values


def _upload(person: Person, offer: Offer, name: str, content: bytes) -> Page:
    fields = {"token": offer.element.get("data-token"), "declared": "yes", "modified": "1"}
    answer = person.browser.post(offer.action, data=fields | {"name": name, "size": len(content)})
    if answer.is_success:
        headers = TUS | {"content-type": "application/offset+octet-stream"}
        answer = person.browser.patch(answer.headers["location"], content=content, headers=headers)
    return Page(answer)


def _offered_file(person: Person, page: Page, name: str) -> bytes:
    """Fetch the template or the draft that the page offers for this kind of file."""
    words = DOWNLOADS.get(name.rpartition(".")[2])
    for link in (link for link in page.links("//main//a") if words and re.search(words, link)):
        if (content := person.browser.get(link).content).startswith((b"PK", b"{")):
            return content
    return b""


def _pair(button: HtmlElement) -> tuple[str, str]:
    return button.get("name", ""), button.get("value", "")


def _path(url: str) -> str:
    return urlsplit(url)._replace(scheme="", netloc="").geturl()
