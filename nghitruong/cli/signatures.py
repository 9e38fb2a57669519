"""Says who signed a PDF, and whether it has changed since."""

import sys
from argparse import Namespace

import msgspec

from hub.catalogue import text
from nghitruong.cli import (
    CommandError,
    Subparsers,
    command_parser,
    load_settings,
    path,
    terminal_language,
)

NOT_VALID = 1


def add_parser(subparsers: Subparsers) -> None:
    parser, language = command_parser(subparsers, "signatures", run), terminal_language()
    parser.add_argument(
        "file", type=path, metavar="FILE", help=text(language, "cli.signatures_file")
    )
    about = text(language, "cli.signatures_roots")
    parser.add_argument("--roots", type=path, metavar="DIR", help=about)


def run(arguments: Namespace) -> int:
    """End with 0 only if the file is unchanged and every signer is trusted."""
    from office.papers.signing.report import Verdict
    from office.papers.signing.verification import check_pdf

    if arguments.roots and not arguments.roots.is_dir():
        raise CommandError("cli.signatures_no_folder", folder=arguments.roots)
    given = {"signing_roots_at": str(arguments.roots)} if arguments.roots else {}
    settings, language = load_settings(arguments.data, **given), terminal_language()
    try:
        pdf = arguments.file.read_bytes()
    except OSError as wrong:
        raise CommandError("cli.no_file", file=arguments.file, reason=wrong) from wrong
    report = check_pdf(pdf, settings)
    if arguments.json:
        print(msgspec.json.encode(report).decode())
    else:
        print(report.headline(language), report.advice(language), sep="\n")
        for signature in report.signatures:
            print(f"\n{signature.called(language)}", *signature.lines(language), sep="\n  ")
        if report.signatures and not any((roots := settings.signing_roots_dir).glob("*")):
            print(f"\n{text(language, 'cli.signatures_no_roots', folder=roots)}", file=sys.stderr)
    return 0 if report.verdict is Verdict.VALID else NOT_VALID
