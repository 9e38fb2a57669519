"""Buttons and links that lead nowhere are found without pressing each of them."""

import re

from tests.support.browsing import ROOT
from tests.support.dead_links import dead_links

SCREENS = ("chair_console/src", "delegate_ui/src", "hub/client", "portal")


def test_a_wrong_path_and_a_wrong_method_are_found():
    html = """
        <a href="/office/guests?page=2">Next</a> <a class="key" href="/office/gusts">Back</a>
        <form method="post" action="/office/guests/new">
          <button>Save</button> <button formaction="/office/search">Search</button>
          <button formmethod="dialog">Cancel</button>
        </form>
    """
    assert dead_links(html) == [("get", "/office/gusts"), ("post", "/office/search")]


def test_every_fixed_link_in_a_template_is_answered():
    """This reaches the branches that no test renders."""
    links = [
        link
        for folder in ("hub/web", "office", "portal")
        for path in (ROOT / folder).rglob("*.html")
        for link in re.findall(r'<a\b[^>]*? href="/[\w/.-]*["?#]', path.read_text())
    ]
    assert links
    assert dead_links(">".join(links)) == []


def test_every_button_of_a_live_screen_has_a_handler_or_submits():
    buttons = [
        (path.name, tag)
        for folder in SCREENS
        for path in (ROOT / folder).rglob("*.tsx")
        for tag in re.findall(r"<button\b(?:=>| >=? |[^>])*>", path.read_text())
    ]
    assert buttons
    handled = re.compile(r"\bon[A-Z]|submit|\{\.\.\.")
    assert [(name, tag) for name, tag in buttons if not handled.search(tag)] == []
