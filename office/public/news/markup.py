"""The HTML of an article: what it may hold, and how it is shown."""

import re
from collections.abc import Callable, Mapping
from html import escape
from typing import TYPE_CHECKING
from unicodedata import normalize

from office.public.news.public import Photo

if TYPE_CHECKING:
    from lxml.html import HtmlElement


PHOTOS = "/office/news/photos"
_PHOTO = re.compile(rf"{PHOTOS}/([0-9a-f]{{64}})\.jpg")
_LINK = re.compile(r"(?i)(?:https?://|mailto:|tel:|/(?![/\\]))[^\s\\]*")
_CONTROLS = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\ud800-\udfff\ufffe\uffff]")
# lxml refuses the same characters as references, and ignores what follows the end of the body.
_UNPARSABLE = re.compile(
    r"(?i)&#0*(?:[0-8]|1[124-9]|2[0-9]|3[01]|6553[45])(?![0-9]);?"
    r"|&#x0*(?:[0-8bcef]|1[0-9a-f]|fff[ef])(?![0-9a-f]);?|</(?:body|html)\s*>"
)
_TEXT_BLOCKS = ("p", "h2", "h3", "li", "td", "th", "blockquote", "figcaption")
_TAGS = {
    *_TEXT_BLOCKS, "ul", "ol", "table", "thead", "tbody", "tr", "figure", "img",
    "a", "br", "strong", "em", "s", "sub", "sup",
}  # fmt: skip
_ATTRIBUTES = {
    "*": set(),
    "a": {"href"},
    "img": {"src", "alt"},
    "ol": {"start"},
    "p": {"data-level"},
    "td": {"colspan", "rowspan"},
    "th": {"colspan", "rowspan"},
}
_SHOWN_ATTRIBUTES = _ATTRIBUTES | {
    "img": {"src", "alt", "width", "height", "loading"},
    "div": {"tabindex"},
}


def clean(raw_html: str) -> str:
    """Return typed or pasted HTML as it is stored. Text without any tag becomes paragraphs."""
    from office.public.news.pasting import simplify

    source = normalize("NFC", _CONTROLS.sub(" ", raw_html))
    if not re.search(r"<[a-zA-Z!]", source):
        source = "".join(f"<p>{escape(line)}</p>" for line in source.splitlines())
    simplify(document := _parse(source))
    visible = "".join(map(_serialize, document.iter("body")))
    body = _parse(sanitize(visible)).body
    _drop_empty(body)
    return normalize("NFC", sanitize(_serialize(body)))


def sanitize(html: str, attributes: dict[str, set[str]] = _ATTRIBUTES) -> str:
    """Keep only known tags and attributes. It is the last step of all that is stored or shown."""
    import nh3

    tags = _TAGS | attributes.keys() - {"*"}
    return nh3.clean(
        html, tags=tags, attributes=attributes, attribute_filter=_check_attribute, link_rel=None
    ).strip()


def foreign_pictures(raw_html: str) -> int:
    """Count the pictures that `clean` leaves out because they were not uploaded here."""
    pictures = _parse(_CONTROLS.sub(" ", raw_html)).iter("img")
    return sum(not _PHOTO.fullmatch(picture.get("src", "")) for picture in pictures)


def photo_files(html: str) -> dict[str, str]:
    """Return the descriptions of the photos in stored HTML, by digest."""
    return {_digest(image): image.get("alt", "") for image in _parse(html).iter("img")}


def lines(html: str) -> list[str]:
    """Return the visible text, a line for each paragraph, item or cell."""
    body = _parse(html).body
    for element in body.iter("br", *_TEXT_BLOCKS):
        element.text, element.tail = f"\u2029{element.text or ''}", f"\u2029{element.tail or ''}"
    found = (" ".join(line.split()) for line in body.text_content().split("\u2029"))
    return list(filter(None, found))


def contact_links(html: str) -> list[str]:
    """Return the phone numbers and e-mail addresses behind links."""
    targets = (link.get("href").partition(":") for link in _parse(html).iter("a"))
    return [rest for scheme, _, rest in targets if scheme.lower() in ("mailto", "tel")]


def display(
    html: str, photos: Mapping[str, Photo], photo_url: Callable[[str], str], origin: str = ""
) -> str:
    """Return stored HTML for readers. `origin` goes before links within the portal."""
    from lxml.html import Element

    body = _parse(html).body
    for number, image in enumerate(list(body.iter("img"))):
        if photo := photos.get(_digest(image)):
            size = {"width": str(photo.width), "height": str(photo.height)}
            image.attrib.update(size | {"src": photo_url(photo.file), "alt": image.get("alt", "")})
            image.set("loading", "lazy" if number else "eager")
        else:
            image.drop_tree()
    for link in body.xpath(".//a[starts-with(@href, '/')]"):
        link.set("href", origin + link.get("href"))
    for heading in body.xpath(".//h3[not(preceding::h2)]"):
        heading.tag = "h2"  # screen readers expect no level to be skipped
    for table in list(body.iter("table")):
        table.addprevious(scroller := Element("div", tabindex="0"))
        scroller.append(table)
    return sanitize(_serialize(body), _SHOWN_ATTRIBUTES)


def _check_attribute(tag: str, name: str, value: str) -> str | None:
    """Return the value that an attribute keeps, or None to drop the attribute."""
    if name in ("colspan", "rowspan", "start"):
        allowed = "[1-9][0-9]?" if "span" in name else "[0-9]{1,4}"
        return value if re.fullmatch(allowed, value) else None
    if name == "data-level":
        return value if re.fullmatch("[2-9]", value) else None
    if name == "href":
        address = value.strip().replace(" ", "%20")
        return address if _LINK.fullmatch(address) else None
    return value


def _drop_empty(body: HtmlElement) -> None:
    """Remove foreign pictures, links without an address, and blocks without content."""
    for image in list(body.iter("img")):
        if not _PHOTO.fullmatch(image.get("src", "")):
            image.drop_tree()
    for link in body.xpath(".//a[not(@href)]"):
        link.drop_tag()
    for block in reversed(list(body.iter("p", "h2", "h3", "figcaption", "figure", "a"))):
        if not block.text_content().strip() and block.find(".//img") is None:
            (block.drop_tag if block.tag == "a" else block.drop_tree)()


def _digest(image: HtmlElement) -> str:
    return str(image.get("src")).removeprefix(f"{PHOTOS}/").removesuffix(".jpg")


def _parse(html: str) -> HtmlElement:
    """Return a document that has a body, whatever the source is."""
    from lxml.html import Element, HTMLParser, document_fromstring

    from office.kit.word_text.clipboard import write_equations

    source = f"<!doctype html><html>{write_equations(_UNPARSABLE.sub(' ', html))}".encode()
    document = document_fromstring(source, HTMLParser(encoding="utf-8"))
    if document.find("body") is None:
        document.append(Element("body"))
    return document


def _serialize(body: HtmlElement) -> str:
    from lxml.html import tostring

    return escape(body.text or "") + "".join(tostring(child, encoding="unicode") for child in body)
