"""What our pages call a command in the middle of a sentence is one."""

import re
from argparse import ArgumentParser, _SubParsersAction
from importlib.util import find_spec

import pytest

from nghitruong.__main__ import parser
from tests.docs.pages import FENCE, MAKEFILE, PAGES, commands
from tests.support.browsing import ROOT

pytestmark = pytest.mark.slow

PAGES_OF_WORDS = [
    page for page in (*PAGES, "CONTRIBUTING.md", "ARCHITECTURE.md") if page != MAKEFILE
]
NAMED = re.compile(r"`(nghitruong|make|python -m) ([\w.][\w.-]*)([^`]*)`")
OPTION = re.compile(r"--[\w-]+")
ANY = "COMMAND"  # stands for each of ours


def below(command: ArgumentParser) -> dict[str, ArgumentParser]:
    groups = (one for one in command._actions if isinstance(one, _SubParsersAction))
    return {name: found for group in groups for name, found in group.choices.items()}


def ours() -> dict[str, ArgumentParser]:
    """Return each command by its name; one of a group by both words, `petitions import`."""
    found = {}
    for name, command in below(parser()).items():
        acts = {f"{name} {act}": one for act, one in below(command).items()}
        found |= acts or {name: command}
    return found


def wrong(programme: str, name: str, more: str) -> bool:
    """Say whether there is no such command, or it does not know an option it is named with."""
    if programme == "make":
        return f"make {name}" not in [
            typed.command.partition(" ARGS")[0] for typed in commands(MAKEFILE)
        ]
    if programme == "python -m":
        return find_spec(name) is None
    if name == ANY:
        return any(wrong(programme, one, more) for one in ours())
    there = ours()
    known = there.get(name) or there.get(" ".join((name, *more.split()[:1])))
    return known is None or not set(OPTION.findall(more)) <= known._option_string_actions.keys()


@pytest.mark.parametrize("page", PAGES_OF_WORDS)
def test_a_command_named_in_a_sentence_is_there(page: str) -> None:
    text = FENCE.sub("", (ROOT / page).read_text(encoding="utf-8"))
    named = [found.groups() for found in NAMED.finditer(text)]
    assert [" ".join(one) for one in named if wrong(*one)] == []
