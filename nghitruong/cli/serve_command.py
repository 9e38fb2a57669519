"""The arguments of `serve`. It opens its port before it loads the server, which takes a while."""

from argparse import ArgumentParser, Namespace
from contextlib import ExitStack

from hub.catalogue import text
from hub.memory import share_one_heap
from hub.settings import Settings
from hub.systemd import take_sockets
from nghitruong.app.sockets import try_listening
from nghitruong.cli import Subparsers, command_parser, load_settings, non_empty, terminal_language
from office.kit.priority import use_batch_scheduling


def add_parser(subparsers: Subparsers) -> None:
    parser = command_parser(subparsers, "serve", run)
    add_address(parser)
    about = text(terminal_language(), "cli.read_only")
    parser.add_argument("--read-only", action="store_true", help=about)


def add_address(parser: ArgumentParser) -> None:
    """Add the options that say where to listen."""
    language = terminal_language()
    parser.add_argument("--host", type=non_empty, help=text(language, "cli.host"))
    parser.add_argument("--port", type=int, help=text(language, "cli.port"))


def settings_of(arguments: Namespace, **fixed: object) -> Settings:
    """Return the folder's settings, with what was typed and what a command fixes."""
    typed = {"host": arguments.host, "port": arguments.port}
    given = {name: value for name, value in typed.items() if value is not None} | fixed
    return load_settings(arguments.data, **given)


def run(arguments: Namespace) -> int:
    """A screen that is refused tries again a second later; one that is queued loses no time."""
    share_one_heap()
    settings = settings_of(arguments)
    if settings.on_province_server:
        use_batch_scheduling()  # nginx then passes on many ballots for one commit
    # A load balancer needs the refusal, to turn to another hub.
    alone = not (settings.database_url or arguments.read_only)
    passed = take_sockets()
    sockets = passed or (try_listening(settings.host, settings.port) if alone else [])
    with ExitStack() as stack:
        for sock in sockets:
            stack.enter_context(sock)
        from nghitruong.cli import serve

        return serve.run(arguments, settings, sockets, activated=bool(passed))
