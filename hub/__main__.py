"""The command `nghitruong`: starts the hall's machine and looks after its record."""

from __future__ import annotations

import os
import sys
from argparse import Action, ArgumentParser
from difflib import get_close_matches
from importlib import import_module
from pathlib import Path
from typing import TYPE_CHECKING

from hub.catalogue import text
from hub.cli import Passing, Stopped, spoken_language
from hub.service import STOPPED, status

if TYPE_CHECKING:
    from argparse import Namespace
    from collections.abc import Sequence
    from typing import NoReturn

COMMANDS = {  # and the module of each
    "demo": "demo",
    "serve": "serve",
    "work": "work",
    "portal": "portal",
    "import": "import_session",
    "documents": "documents",
    "verify": "verify",
    "export": "export",
    "minutes": "minutes",
    "archive": "archive",
    "questions": "questions",
    "petitions": "petitions",
    "exchange": "exchange",
    "due": "due",
    "backup": "backup",
    "restore": "restore",
    "copy": "copy",
    "copies": "copies",
    "rehearse": "rehearse",
    "outcome": "outcome",
    "rules": "rules",
    "recordings": "recordings",
    "search": "search",
    "signatures": "signatures",
    "token": "token",
}

INTERRUPTED, CLOSED_PIPE = 128 + 2, 128 + 13  # as shells count the signals INT and PIPE


class Version(Action):
    """Prints which programme this is; only then is that looked up."""

    def __call__(self, parser: ArgumentParser, *_: object) -> NoReturn:
        from hub.cli.ending import about

        print(about())
        parser.exit()


def parser(wanted: str = "") -> ArgumentParser:
    """Make the parser; of a command that is known already, the others are not even loaded."""
    language = spoken_language()
    made = ArgumentParser(prog="nghitruong", description=text(language, "cli.about"))
    about = text(language, "cli.version")
    made.add_argument("--version", action=Version, nargs=0, help=about)
    subparsers = made.add_subparsers(dest="command", metavar="COMMAND", required=True)
    for name in (wanted,) if wanted in COMMANDS else COMMANDS:
        import_module(f"hub.cli.{COMMANDS[name]}").add_parser(subparsers)
    return made


def main(argv: Sequence[str] | None = None) -> int:
    """Run one command; what goes wrong is said on stderr in a sentence, and by the status."""
    typed = sys.argv[1:] if argv is None else argv
    asked: list[Namespace] = []
    try:
        return run(typed, asked)
    except KeyboardInterrupt:
        print(text(spoken_language(), "cli.interrupted"), file=sys.stderr)
        return INTERRUPTED
    except BrokenPipeError:  # whoever read the result wants no more of it
        mute()
        return CLOSED_PIPE
    except Exception as failure:
        return told(failure, getattr(asked[0], "data", None) if asked else None)


def run(typed: Sequence[str], asked: list[Namespace]) -> int:
    """Run what was typed, until all it has to say is out."""
    first = typed[0] if typed else ""
    try:
        made = parser(first)
        if first not in COMMANDS and not first.startswith("-"):
            guide(made, first)
        arguments = made.parse_args(typed)
        asked.append(arguments)
        ended: int = arguments.run(arguments)
        return ended
    finally:
        let_out()


def let_out() -> None:
    """See that everything said is out: a disk may be full, a pipe closed."""
    try:
        sys.stdout.flush()
    except BrokenPipeError:
        raise
    except OSError as failure:
        mute()
        raise Stopped("cli.no_output", reason=failure) from failure


def guide(made: ArgumentParser, command: str) -> None:
    """Say what can be done, when nothing was said or something that nobody knows."""
    made.print_usage(sys.stderr)
    if not command:
        raise Stopped("cli.what_to_do")
    near = get_close_matches(command, COMMANDS, 1, 0)
    raise Stopped("cli.no_command", command=command, nearest=near[0])


def told(failure: Exception, data: Path | None) -> int:
    """Say in one sentence why it did not go on; return the status that says so too."""
    from hub.cli.ending import crashed
    from hub.cli.failures import explained

    stopped = failure if isinstance(failure, Stopped) else explained(failure, data or Path())
    if stopped is None:
        return crashed(failure)
    print(stopped.told(spoken_language()), file=sys.stderr)
    if stopped.status != STOPPED:
        return stopped.status
    return status(passes=isinstance(stopped, Passing))


def mute() -> None:
    """Let nothing more be written where nothing can be: the interpreter would complain."""
    os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())


if __name__ == "__main__":
    sys.exit(main())
