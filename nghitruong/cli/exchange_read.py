"""Prints what an edXML package says, and saves its attachments if asked."""

import os
import shutil
import sys
from argparse import Namespace
from itertools import count
from pathlib import Path
from tempfile import TemporaryDirectory

import msgspec

from hub.catalogue import text
from nghitruong.cli import CommandError, terminal_language
from office.papers.exchange.edxml.faults import LIMIT, BadPackage
from office.papers.exchange.edxml.messages import Attachment, Document, Message


def run(arguments: Namespace) -> int:
    with TemporaryDirectory() as folder:
        message = _message(arguments.file, Path(folder), arguments.strict)
        if arguments.extract and isinstance(message, Document):
            for attachment in message.attachments:
                _save(attachment, arguments.extract)
    language, facts = terminal_language(), _facts(message)
    warnings = [text(language, key) for key in message.warnings]
    if arguments.json:
        print(msgspec.json.encode(facts | {"warnings": warnings}).decode())
        return 0
    for name, value in (facts | _in_words(message, language)).items():
        content = "; ".join(value) if isinstance(value, list) else str(value or "")
        if shown := "".join(element if element.isprintable() else " " for element in content):
            print(f"{text(language, f'cli.exchange_fact_{name}')}: {shown}")
    for warning in warnings:
        print(warning, file=sys.stderr)
    return 0


def _message(file: Path, folder: Path, strict: bool) -> Message:
    from office.papers.exchange.edxml.reader import read

    try:
        with file.open("rb") as source:
            limit = max(
                LIMIT, os.fstat(source.fileno()).st_size
            )  # also one that the hub turned down
            return read(source, folder, limit=limit, strict=strict)
    except OSError as wrong:
        raise CommandError("cli.no_file", file=file, reason=wrong) from wrong
    except BadPackage as bad:
        raise CommandError(bad.reason, **bad.values) from bad


def _facts(message: Message) -> dict[str, object]:
    """A status has the same keys as the document it is about."""
    about = message.cited if isinstance(message, Document) else message.about
    facts: dict[str, object] = {"kind": "status", "from": message.sender.id}
    facts |= {"to": list(filter(None, message.recipients)), "code": about.code, "subject": ""}
    facts |= {"issued": about.issued, "attachments": [], "id": about.id}
    if not isinstance(message, Document):
        return facts | {"status": message.code, "reason": message.description}
    return facts | {
        "kind": message.business.purpose.name.lower(),
        "subject": message.subject,
        "attachments": [attachment.name for attachment in message.attachments],
        "due": message.due,
        "reason": message.business.reason,
    }


def _in_words(message: Message, language: str) -> dict[str, object]:
    sender, *to = (f"{organ.id} {organ.name}".strip() for organ in (message.sender, *message.to))
    kind = text(language, f"cli.exchange_kind_{_facts(message)['kind']}")
    return {"kind": kind, "from": sender, "to": to or list(message.recipients)}


def _save(attachment: Attachment, folder: Path) -> None:
    """Overwrite nothing: a name that is taken gets a number."""
    first = folder / attachment.name
    names = (first.with_stem(f"{first.stem} ({value})") if value else first for value in count())
    try:
        folder.mkdir(parents=True, exist_ok=True)
        free = next(path for path in names if not os.path.lexists(path))
        with attachment.open() as source, free.open("xb") as target:
            shutil.copyfileobj(source, target)
    except OSError as wrong:
        raise CommandError("cli.exchange_no_folder", folder=folder, reason=wrong) from wrong
