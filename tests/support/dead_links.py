"""Checks every page that a test opens for links and forms that lead to no handler.

A test posts straight to a handler, and so would not notice that the button for it goes elsewhere.
"""

import re
from functools import cache

from starlette.routing import compile_path

from hub.web.access import AccessTable, precedence
from office.kit.registry import pages as office_pages
from portal.application import pages as portal_pages

LINK = re.compile(r'<a\b[^>]*? href="(/(?!/)[^"?#]*)')
FORM = re.compile(r"<form\b([^>]*)>(.*?)</form>", re.DOTALL)
BUTTON = re.compile(r"<button\b([^>]*)>")
ATTRIBUTE = re.compile(r'([\w-]+)="([^"?#]*)')


def dead_links(html):
    """Return the method and path of each link, form and button that nothing answers."""
    return sorted(target for target in set(targets(html)) if not is_answered(*target))


def targets(html):
    for path in LINK.findall(html):
        yield "get", path
    for tag, content in FORM.findall(html):
        form = dict(ATTRIBUTE.findall(tag))
        for button_tag in BUTTON.findall(content) or [""]:
            button = dict(ATTRIBUTE.findall(button_tag))
            path = button.get("formaction", form.get("action", ""))
            method = button.get("formmethod", form.get("method", "get"))
            if path.startswith("/") and method != "dialog" and "form" not in button:
                yield method, path


@cache
def is_answered(method, path):
    for pattern, page in routes():
        if pattern.match(path):
            return bool(getattr(page, method) or method.upper() in getattr(page, "raw", ()))
    return hub_pages().rule_for(path) is not None


@cache
def routes():
    pages = sorted([*office_pages(), *portal_pages()], key=lambda page: precedence(page.path))
    return [(compile_path(page.path)[0], page) for page in pages]


@cache
def hub_pages():
    return AccessTable([])
