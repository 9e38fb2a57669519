"""What a province's server runs in one council's folder. Each prints a JSON object.

The server may be of an earlier release, so these arguments and fields are a stable format.
"""

from argparse import Namespace

import msgspec

from hub.catalogue import text
from nghitruong.cli import Subparsers, command_parser, load_settings, terminal_language


def add_parser(subparsers: Subparsers) -> None:
    language = terminal_language()
    about = text(language, "province.cli_council")
    group = subparsers.add_parser("council", help=about, description=about)
    acts = group.add_subparsers(dest="act", metavar="ACT", required=True)
    parser = command_parser(acts, "prepare", prepare, about="province.cli_prepare")
    parser.add_argument("--name", default="", help=text(language, "province.cli_prepare_name"))
    about = text(language, "province.cli_prepare_link")
    parser.add_argument("--link", action="store_true", help=about)
    command_parser(acts, "work", work, about="province.cli_work")


def prepare(arguments: Namespace) -> int:
    from nghitruong.province.council_tasks import prepare_council  # slow to load

    prepared = prepare_council(load_settings(arguments.data), arguments.name, link=arguments.link)
    print(msgspec.json.encode(prepared).decode())
    return 0


def work(arguments: Namespace) -> int:
    from nghitruong.cli.work import run_worker
    from nghitruong.province.council_tasks import report

    settings = load_settings(arguments.data)
    status = run_worker(settings, until_idle=True)
    print(msgspec.json.encode(report(settings)).decode())
    return status
