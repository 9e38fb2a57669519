"""Finds the operations that take something back, by the verbs in their names."""

import re
from functools import cache
from pathlib import Path

from hub.meeting.registry import COMMANDS
from office.kit.registry import pages as office_pages
from portal.application import pages as portal_pages

ROOT = Path(__file__).parents[2]
VERBS = (
    "annul|cancel|close|delete|drop|erase|give.?up|lift|put.?back|recall|reinstate|rejoin|remove"
    "|reopen|restore|retire|revoke|take.?back|undo|withdraw"
    "|un(?:block|confirm|link|list|mark|merge|publish|record|relate|sign|subscribe|tie)"
)
# Elsewhere in the source these are common words, such as the end of a range.
ADDRESS_VERBS = f"{VERBS}|disconnect|end|leave|reset|resume|separate|stop"
ROUTE = re.compile(rf"/({ADDRESS_VERBS})(/{{\w+}})?$")
COMMAND = re.compile(rf"(?i:{ADDRESS_VERBS})(?=[A-Z]|$)")
BUTTON = re.compile(rf"""["']({VERBS})(?:[-_:][a-z_-]*)?["'{{]""")


@cache
def operations() -> frozenset[str]:
    """Return the routes, the hub's commands, and the buttons of forms that do several things.

    A button is named by its folder and its verb, as in "office/decisions/opinions: withdraw".
    """
    posts = [page for page in (*office_pages(), *portal_pages()) if page.post]
    routes = [(page, found[1]) for page in posts if (found := ROUTE.search(page.path))]
    routed = {f"{_folder_of(page.post)}: {verb}" for page, verb in routes}
    commands = {command.__name__ for command in COMMANDS if COMMAND.match(command.__name__)}
    return frozenset({page.path for page, _ in routes} | commands | (_buttons() - routed))


def _folder_of(handler) -> str:
    module = getattr(handler, "func", handler).__module__
    return module.rpartition(".")[0].replace(".", "/")


def _buttons() -> set[str]:
    return {
        f"{templates.parent.relative_to(ROOT)}: {verb.replace('_', '-')}"
        for top in ("office", "portal")
        for templates in (ROOT / top).rglob("templates")
        for file in (*templates.glob("*.html"), *templates.parent.glob("*.py"))
        for verb in BUTTON.findall(file.read_text("utf-8"))
    }


def is_performed(operation: str, sent: list[str]) -> bool:
    """Return whether an operation is among the accepted forms and commands."""
    if ": " not in operation:
        return any(line.partition(" ")[0] == operation for line in sent)
    verb = operation.partition(": ")[2].replace("-", ".?")
    return any(re.search(rf"[ /=]{verb}", line) for line in sent)
