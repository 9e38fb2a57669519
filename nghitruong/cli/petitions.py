"""The group of commands for voters' petitions."""

from argparse import ArgumentParser, Namespace
from collections.abc import Callable
from importlib import import_module

from hub.catalogue import text
from nghitruong.cli import Subparsers, command_parser, terminal_language

ACTS = ("import", "report", "similar")  # each has a module `petitions_<act>` with `add_parser`


def add_parser(subparsers: Subparsers) -> None:
    about = text(terminal_language(), "cli.petitions")
    group = subparsers.add_parser("petitions", help=about, description=about)
    acts = group.add_subparsers(dest="act", metavar="ACT", required=True)
    for action in ACTS:
        import_module(f"nghitruong.cli.petitions_{action}").add_parser(acts)


def act_parser(acts: Subparsers, name: str, run: Callable[[Namespace], int]) -> ArgumentParser:
    """The parser of one act, with `--data` and `--json`."""
    return command_parser(acts, name, run, about=f"cli.petitions_{name}")
