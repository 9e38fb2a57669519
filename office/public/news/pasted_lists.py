"""Keeps the labels of pasted lists, since official texts are cited by them.

A list stays a list if a browser would number it the same. Otherwise its labels become text.
"""

import re
from typing import NamedTuple

from lxml.html import Element, HtmlElement

from office.kit.tabular.formats.docx_numbering import format_number
from office.kit.word_text import gaps

_LEVEL = re.compile(r"mso-list:\s*l\d+\s*level([1-9])", re.IGNORECASE)
_MARKER = re.compile(r"mso-list:\s*ignore", re.IGNORECASE)
_SERIES = re.compile(r"list-style(?:-type)?:\s*(lower|upper)-(alpha|latin|roman)")


class _Item(NamedTuple):
    paragraph: HtmlElement
    level: int
    label: str

    @property
    def is_bullet(self) -> bool:
        return self.label in ("o", gaps.SYMBOL) or not any(map(str.isalnum, self.label))

    @property
    def number(self) -> int | None:
        return int(self.label[:-1]) if re.fullmatch(r"[1-9][0-9]{0,3}\.", self.label) else None


def keep_lists(document: HtmlElement) -> None:
    """Turn each pasted list into an HTML list, or into paragraphs that begin with their labels."""
    for numbered in reversed(list(document.iter("ol"))):
        _label_html_list(numbered)
    for items in _word_lists(document):
        if _is_ordinary(items):
            _nest(items)
            continue
        for item in items:
            _write_label(item)


def _word_lists(document: HtmlElement) -> list[list[_Item]]:
    """Return the items of each of Word's lists, and take their labels out of the document.

    Word writes a list as paragraphs, each with its level in a style and its label as text.
    """
    lists: list[list[_Item]] = []
    for paragraph in list(document.iter("p")):
        if not (level := _LEVEL.search(paragraph.get("style", ""))):
            continue
        markers = [span for span in paragraph.iter("span") if _MARKER.search(span.get("style", ""))]
        label = " ".join(markers[0].text_content().split()) if markers else ""
        for marker in markers:
            marker.drop_tree()
        if not lists or lists[-1][-1].paragraph is not paragraph.getprevious():
            lists.append([])
        lists[-1].append(_Item(paragraph, int(level[1]), label))
    return lists


def _is_ordinary(items: list[_Item]) -> bool:
    """Return whether a browser would give these items the same bullets and numbers."""
    expected: list[int | None] = []  # the next number at each level; None among bullets
    for item in items:
        if item.level > len(expected) + 1 or not (item.is_bullet or item.number):
            return False
        if item.level <= len(expected) and expected[item.level - 1] != item.number:
            return False
        expected[item.level - 1 :] = [item.number + 1 if item.number else None]
    return True


def _nest(items: list[_Item]) -> None:
    """Move the items' paragraphs into nested `ol` and `ul` elements."""
    lists: list[HtmlElement] = []
    for item in items:
        del lists[item.level :]
        if len(lists) < item.level:
            start = {} if item.number in (None, 1) else {"start": str(item.number)}
            new = Element("ol" if item.number else "ul", start)
            (lists[-1][-1].append if lists else item.paragraph.addprevious)(new)
            lists.append(new)
        lists[-1].append(entry := Element("li"))
        entry.append(item.paragraph)


def _write_label(item: _Item) -> None:
    """Put an item's label before its text, and keep its level as an attribute."""
    label = "•" if item.label in ("o", gaps.SYMBOL) else item.label
    item.paragraph.text = f"{label} {item.paragraph.text or ''}"
    if item.level > 1:
        item.paragraph.set("data-level", str(item.level))


def _label_html_list(numbered: HtmlElement) -> None:
    """Turn an `ol` into paragraphs if it counts in letters or skips numbers."""
    entries = numbered.findall("li")
    series = next(filter(None, map(_series, [*entries[:1], numbered])), "1")
    if series == "1" and not any(entry.get("value") for entry in entries):
        return
    level = min(9, 1 + len(list(numbered.iterancestors("ol", "ul"))))
    number = _number(numbered.get("start", ""), 1) - 1
    for entry in entries:
        number = _number(entry.get("value", ""), number + 1)
        _write_label(_Item(_first_paragraph(entry), level, f"{format_number(number, series)}."))
        entry.drop_tag()
    if (before := numbered.getprevious()) is not None and before.tag == "li":
        before.append(numbered)  # Word puts an inner list beside its item
    numbered.drop_tag()


def _first_paragraph(entry: HtmlElement) -> HtmlElement:
    """Return a list item's first paragraph, making one of its leading text if it has none."""
    if len(entry) and entry[0].tag == "p" and not (entry.text or "").strip():
        return entry[0]
    paragraph = Element("p")
    paragraph.text, entry.text = entry.text, None
    while len(entry) and entry[0].tag not in ("p", "div", "ol", "ul", "table"):
        paragraph.append(entry[0])
    entry.insert(0, paragraph)
    return paragraph


def _series(element: HtmlElement) -> str:
    """Return how a list counts, as "a", "A", "i" or "I"; empty if it does not say."""
    if match := _SERIES.search(element.get("style", "")):
        first = "i" if match[2] == "roman" else "a"
        return first.upper() if match[1] == "upper" else first
    return next((first for first in "aAiI" if element.get("type") == first), "")


def _number(value: str, default: int) -> int:
    """Parse a list's `start` or `value` attribute, or return `default` if it is no number."""
    return int(value) if re.fullmatch("[0-9]{1,4}", value) else default
