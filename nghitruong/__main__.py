"""The entry point of the `nghitruong` command."""

import codecs
import gc
import io
import os
import sys
from argparse import Action, ArgumentParser, Namespace
from collections.abc import Sequence
from contextlib import AbstractContextManager, nullcontext
from difflib import get_close_matches
from importlib import import_module
from pathlib import Path
from typing import NoReturn

from db.waiting import wait_longer
from hub.catalogue import text
from hub.systemd import STOPPED, exit_status
from nghitruong.cli import CommandError, TemporaryError, terminal_language

COMMANDS = {  # and the module of each
    "demo": "demo",
    "serve": "serve_command",
    "work": "work",
    "portal": "portal",
    "import": "import_session",
    "documents": "documents",
    "doctor": "doctor",
    "verify": "verify",
    "export": "export",
    "minutes": "minutes",
    "archive": "archive",
    "questions": "questions",
    "petitions": "petitions",
    "library": "library",
    "exchange": "exchange",
    "due": "due",
    "backup": "backup",
    "restore": "restore",
    "reset-administrator": "reset",
    "copy": "copy",
    "copies": "copies",
    "rehearse": "rehearse",
    "outcome": "outcome",
    "rules": "rules",
    "recordings": "recordings",
    "models": "models",
    "search": "search",
    "signatures": "signatures",
    "token": "token",
    "province": "province",
    "council": "council",
}

# These show their progress. With --json the second group reports errors on stderr as JSON, which a
# script must get unmixed.
LONG_COMMANDS = (
    "documents",
    "petitions",
    "library",
    "archive",
    "minutes",
    "import",
    "exchange",
    "doctor",
    "models",
    "province",
)
RECORD_COMMANDS = ("verify", "export", "copy", "backup", "restore", "recordings", "questions")
# These answer people, who would rather be told that the database is busy than wait for minutes.
SERVERS = ("demo", "serve", "work", "portal", "rehearse", "province")

# Imported objects stay, and most of a request's are freed without the collector. With Python's
# default, it would run hundreds of times during a start and several times during one vote.
GC_THRESHOLD = 20_000

# Exit statuses that shells use for SIGINT and SIGPIPE.
INTERRUPTED = 128 + 2
CLOSED_PIPE = 128 + 13


class Version(Action):
    """Prints the version, which is looked up only on request."""

    def __call__(self, parser: ArgumentParser, *_: object) -> NoReturn:
        from nghitruong.cli.crash_report import version_text

        print(version_text())
        parser.exit()


def parser(command: str = "") -> ArgumentParser:
    """Build the parser. If the command is known, import only its module."""
    language = terminal_language()
    root = ArgumentParser(prog="nghitruong", description=text(language, "cli.about"))
    about = text(language, "cli.version")
    root.add_argument("--version", action=Version, nargs=0, help=about)
    subparsers = root.add_subparsers(dest="command", metavar="COMMAND", required=True)
    for name in (command,) if command in COMMANDS else COMMANDS:
        import_module(f"nghitruong.cli.{COMMANDS[name]}").add_parser(subparsers)
    return root


def main(argv: Sequence[str] | None = None) -> int:
    """Run one command and return its exit status. Errors go to stderr as one sentence."""
    args = sys.argv[1:] if argv is None else argv
    parsed: list[Namespace] = []
    if argv is None:
        gc.set_threshold(GC_THRESHOLD)
        make_output_printable()
    # As under systemd: databases, settings and exports hold secrets and personal data.
    umask = os.umask(0o077)
    try:
        return run(args, parsed)
    except KeyboardInterrupt:
        print(text(terminal_language(), "cli.interrupted"), file=sys.stderr)
        return INTERRUPTED
    except BrokenPipeError:  # the reader closed the pipe
        discard_output()
        return CLOSED_PIPE
    except Exception as failure:
        return report_error(failure, getattr(parsed[0], "data", None) if parsed else None)
    finally:
        os.umask(umask)


def make_output_printable() -> None:
    """Write UTF-8 under an ASCII locale such as `LC_ALL=C`, and escape what another one lacks."""
    for stream in (sys.stdout, sys.stderr):
        if not isinstance(stream, io.TextIOWrapper):
            continue
        encoding = codecs.lookup(stream.encoding).name
        if encoding == "ascii":  # a file's name that was read in this locale gets its bytes back
            stream.reconfigure(encoding="utf-8", errors="surrogateescape")
        elif stream.errors == "strict":
            stream.reconfigure(errors="backslashreplace")


def run(args: Sequence[str], parsed: list[Namespace]) -> int:
    """Parse and run a command. The arguments are appended to `parsed` for error reports."""
    first = args[0] if args else ""
    try:
        root = parser(first)
        if first not in COMMANDS and not first.startswith("-"):
            suggest_command(root, first)
        arguments = root.parse_args(args)
        parsed.append(arguments)
        with progress_display(arguments), lock_waiting(arguments):
            exit_status: int = arguments.run(arguments)
        return exit_status
    finally:
        flush_output()


def progress_display(arguments: Namespace) -> AbstractContextManager[None]:
    if arguments.command not in (*LONG_COMMANDS, *RECORD_COMMANDS):
        return nullcontext()
    from nghitruong.cli.progress import show_progress

    as_json = getattr(arguments, "json", False)
    return show_progress(terminal_only=as_json and arguments.command in RECORD_COMMANDS)


def lock_waiting(arguments: Namespace) -> AbstractContextManager[None]:
    """Make a command wait for a locked database, and say so unless a script reads its errors."""
    if arguments.command in SERVERS:
        return nullcontext()
    is_quiet = getattr(arguments, "json", False) and arguments.command in RECORD_COMMANDS
    return wait_longer(lambda: None if is_quiet else print_waiting())


def print_waiting() -> None:
    from hub import progress

    with progress.paused():
        print(text(terminal_language(), "cli.record_waiting"), file=sys.stderr, flush=True)


def flush_output() -> None:
    """Flush stdout now, so that a full disk or a closed pipe is reported."""
    try:
        sys.stdout.flush()
    except BrokenPipeError:
        raise
    except OSError as failure:
        discard_output()
        raise CommandError("cli.no_output", reason=failure) from failure


def suggest_command(root: ArgumentParser, command: str) -> None:
    """Print the usage for a missing or unknown command, and suggest the closest one."""
    root.print_usage(sys.stderr)
    if not command:
        raise CommandError("cli.what_to_do")
    near = get_close_matches(command, COMMANDS, 1, 0)
    raise CommandError("cli.no_command", command=command, nearest=near[0])


def report_error(failure: Exception, data: Path | None) -> int:
    """Print the error and return its exit status."""
    from nghitruong.cli.crash_report import report_crash
    from nghitruong.cli.failures import explain_error

    stopped = (
        failure if isinstance(failure, CommandError) else explain_error(failure, data or Path())
    )
    if stopped is None:
        return report_crash(failure, data)
    print(stopped.told(terminal_language()), file=sys.stderr)
    if stopped.status != STOPPED:
        return stopped.status
    return exit_status(temporary=isinstance(stopped, TemporaryError))


def discard_output() -> None:
    """Redirect stdout to /dev/null, or the interpreter's final flush would fail again."""
    os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())


if __name__ == "__main__":
    sys.exit(main())
