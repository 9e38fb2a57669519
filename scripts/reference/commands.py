"""Makes docs/operate/commands.md from the parser, the exit statuses, deploy/ and the Makefile."""

import os
import re
from argparse import SUPPRESS, Action, ArgumentParser, _AppendAction, _HelpAction, _SubParsersAction
from collections.abc import Iterable, Iterator
from pkgutil import resolve_name
from unittest import mock

from nghitruong.__main__ import parser
from scripts.reference.edition import Edition
from scripts.reference.pages import (
    ROOT,
    Row,
    Undocumented,
    require_same,
    sentence,
    written,
)

# The command whose shared options stand for all; others repeat only those that differ.
USUAL, SHARED = "verify", ("data", "json")
PROVINCE = "province status"  # its data folder stands for that of the other `province` commands
# How a help text ends if it names the default, in either language.
DEFAULT = re.compile(r"(?: \(|; )(?:default:|mặc định:?|không nêu:|nếu không ghi thì) (.*?)\)?$")
OPTION = re.compile(r"(?<!\S)--[a-z][a-z-]*")
TARGET = re.compile(r"^([a-z][\w-]*):(?!=)[^#\n]*(?:## (.*))?", re.MULTILINE)
ARGS = re.compile(r'ARGS=(?:"[^"]*"|\S+)')


def page() -> str:
    """Return the English page."""
    return _page(Edition("commands"))


def vietnamese() -> str:
    """Return the Vietnamese page."""
    return _page(Edition.vietnamese("commands"))


def _page(edition: Edition) -> str:
    commands = parsers(edition.language)
    usual = _actions(commands[USUAL])
    shared = [option(action, edition) for action in usual if action.dest in SHARED]
    without = [name for name, command in commands.items() if command.get_default(SHARED[0]) is None]
    province = next(one for one in _actions(commands[PROVINCE]) if one.dest == "data")
    rows = _rows(commands, [*shared, option(province, edition)], edition)
    made = targets((ROOT / "Makefile").read_text("utf-8"))
    return edition.page(
        without=", ".join(f"`{name}`" for name in without),
        province=_default(province, edition),
        shared=edition.table(("Option", "Default", "Meaning"), shared),
        commands=edition.table(("Command", "Argument", "Default", "Meaning"), rows),
        statuses=_meanings(("Status", "Meaning"), _statuses(), edition),
        scripts=_meanings(("Script", "What it does"), _scripts(), edition),
        targets=_meanings(("Target", "What it does"), made, edition),
    )


def _meanings(heads: Row, rows: Iterable[Row], edition: Edition) -> str:
    return edition.table(heads, ((name, edition.say(meaning)) for name, meaning in rows))


def parsers(language: str = "en") -> dict[str, ArgumentParser]:
    """Return each command's parser in this language, whatever the terminal speaks."""
    with mock.patch.dict(os.environ, NGHITRUONG_LANGUAGE=language):
        return dict(_commands(parser()))


def _commands(group: ArgumentParser) -> Iterator[tuple[str, ArgumentParser]]:
    """Yield the acts of a group such as `petitions` as commands of two words."""
    for action in group._actions:
        for name, one in action.choices.items() if isinstance(action, _SubParsersAction) else ():
            acts = [(f"{name} {act}", its) for act, its in _commands(one)]
            yield from acts or [(name, one)]


def _actions(command: ArgumentParser) -> list[Action]:
    shown = (action for action in command._actions if not isinstance(action, _HelpAction))
    return [entry for entry in shown if entry.help != SUPPRESS]


def _rows(
    commands: dict[str, ArgumentParser], shared: list[Row], edition: Edition
) -> Iterator[Row]:
    for name, command in commands.items():
        yield f"`{name}`", "", "", sentence(command.description or "")
        actions = sorted(_actions(command), key=lambda entry: bool(entry.option_strings))
        options = (option(action, edition) for action in actions)
        yield from (("", *row) for row in options if row not in shared)


def option(action: Action, edition: Edition) -> Row:
    """Return how an argument is typed, its default and its meaning."""
    if not action.help:
        raise Undocumented(f"nghitruong/cli: {_typed(action)} has no help text")
    meaning = sentence(OPTION.sub(r"`\g<0>`", DEFAULT.sub("", action.help)))
    repeats = f" {edition.say('Repeatable.')}" if isinstance(action, _AppendAction) else ""
    return f"`{_typed(action)}`", _default(action, edition), meaning + repeats


def _typed(action: Action) -> str:
    value = "|".join(action.choices) if action.choices else action.metavar or action.dest.upper()
    many = "..." if action.nargs == "+" else ""
    return " ".join((*action.option_strings, *(() if action.nargs == 0 else (f"{value}{many}",))))


def _default(action: Action, edition: Edition) -> str:
    """The parser's own value wins; the help text knows those that are found out while running."""
    if action.required:
        return edition.say("required")
    if action.nargs == 0:
        return edition.say("off")
    if action.default not in (None, "", []):
        return f"`{action.default}`"
    match = DEFAULT.search(action.help or "")
    return match[1] if match else edition.say("none")


def _statuses() -> list[Row]:
    meanings = written("commands")["statuses"]
    numbers = {name: int(name if name.isdigit() else resolve_name(name)) for name in meanings}
    return [
        (str(numbers[name]), meanings[name]) for name in sorted(numbers, key=numbers.__getitem__)
    ]


def _scripts() -> Iterator[Row]:
    meanings = written("commands")["scripts"]
    paths = (ROOT / "deploy").rglob("*")
    # Nobody types the package's own scripts.
    files = (path for path in paths if path.is_file() and path.parent.name != "debian")
    results = [str(path.relative_to(ROOT)) for path in files if path.read_bytes().startswith(b"#!")]
    require_same("commands", results, meanings)
    for name, meaning in meanings.items():
        # A script's opening comment says how it is called, up to a colon.
        usage = re.search(rf"^# ({name}\b[^:\n]*):", (ROOT / name).read_text("utf-8"), re.MULTILINE)
        yield f"`{usage[1] if usage else name}`", meaning


def targets(makefile: str) -> Iterator[Row]:
    """Yield each target with the comment after its `##`."""
    for name, comment in TARGET.findall(makefile):
        if not comment:
            raise Undocumented(f"Makefile: {name} has no ## comment")
        yield f"`make {name}`", sentence(ARGS.sub(r"`\g<0>`", comment))
