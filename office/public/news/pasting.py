"""Turns what Word and its like put on the clipboard into plain structure.

This is tidying. Safety comes from `markup.sanitize`, which runs afterwards.
"""

import re

from lxml.html import Element, HtmlElement

from office.kit.word_text import gaps
from office.kit.word_text.clipboard import decode_fonts, style_rules
from office.public.news.pasted_lists import keep_lists

_UNSEEN_TAGS = (
    "head", "script", "style", "template", "noscript", "title", "xml", "comment", "del", "svg",
    "math", "iframe", "object", "embed", "textarea", "select", "button",
)  # fmt: skip
_HIDING = re.compile(
    r"display:none|visibility:hidden|mso-hide:(?:all|screen)|mso-element:comment"
    r"|mso-special-character:comment|(?<![\w-])(?:font-size|opacity):0(?:\.0*)?[a-z%]*(?:[;!]|$)"
)
_WORD_NOTES = {"msocommentreference", "msocommenttext", "msocomanchor", "msocomtxt", "msodel"}
_CLASS = re.compile(r"\.([\w-]+)$")
_BOLD = re.compile(r"(?<![\w-])font-weight:(?:bold|[6-9]00)")
_NOT_BOLD = re.compile(r"(?<![\w-])font-weight:(?:normal|[1-4]00)")
_ITALIC = re.compile(r"(?<![\w-])font-style:italic")
_LOOKS = {
    "strong": _BOLD,
    "em": _ITALIC,
    "s": re.compile(r"text-decoration(?:-line)?:[a-z]*line-through"),
    "sup": re.compile(r"vertical-align:super"),
    "sub": re.compile(r"vertical-align:sub"),
}
_RENAMED = {"b": "strong", "i": "em", "strike": "s"}
_BLOCKS = ("p", "div", "h1", "h2", "h3", "h4", "h5", "h6", "ul", "ol", "table", "figure")


def simplify(document: HtmlElement) -> None:
    decode_fonts(document)
    _mark_equations(document)
    _drop_unseen(document)
    keep_lists(document)
    for element in list(document.iter()):
        _translate_style(element)
    lower = "h1" if document.find(".//h1") is not None else "h2"
    for heading in list(document.iter("h1", "h2", "h3", "h4", "h5", "h6")):
        heading.tag = "h2" if heading.tag == lower else "h3"  # the page's h1 is the title


def _style(element: HtmlElement) -> str:
    return "".join(element.get("style", "").lower().split())


def _drop_unseen(document: HtmlElement) -> None:
    """Remove hidden text, reviewers' comments and tracked deletions."""
    classes = _WORD_NOTES | _hidden_classes(document)
    for element in list(document.iterdescendants()):
        if (
            not isinstance(element.tag, str)
            or element.tag in _UNSEEN_TAGS
            or "hidden" in element.attrib
            or _HIDING.search(_style(element))
            or classes.intersection(element.get("class", "").lower().split())
        ):
            element.drop_tree()


def _hidden_classes(document: HtmlElement) -> set[str]:
    """Return the classes that the document's style sheets hide."""
    rules = ((name, "".join(body.lower().split())) for name, body in style_rules(document))
    matches = (_CLASS.search(name) for name, body in rules if _HIDING.search(body))
    return {match[1] for match in matches if match}


def _mark_equations(document: HtmlElement) -> None:
    """Leave a note in place of MathML, and of the objects of Word's old equation editor."""
    objects = """//comment()[contains(., 'ProgID="Equation')]"""
    for equation in document.xpath(f"//body//math[.//mi or .//mn] | //body{objects}"):
        equation.tail = gaps.EQUATION + (equation.tail or "")


def _translate_style(element: HtmlElement) -> None:
    """Give an element the tags that mean what its style shows, such as `strong` for bold."""
    style = _style(element)
    element.tag = _RENAMED.get(element.tag, element.tag)
    if element.tag == "strong" and _NOT_BOLD.search(style):  # Google Docs wraps all in one
        element.tag = "span"
    elif element.tag == "div" and next(element.iterdescendants(*_BLOCKS), None) is None:
        element.tag = "p"
    elif element.tag == "span":
        for tag, pattern in _LOOKS.items():
            if pattern.search(style):
                _wrap_content(element, tag)


def _wrap_content(element: HtmlElement, tag: str) -> None:
    wrapper = Element(tag)
    wrapper.text, element.text = element.text, None
    wrapper.extend(list(element))
    element.append(wrapper)
