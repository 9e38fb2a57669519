"""Imports one file. The command and the browser's job both come through here; a hub never does."""

import logging
from collections.abc import Callable
from typing import IO

from msgspec.structs import replace
from sqlalchemy import Engine

from hub.auth.audit import ActingUser
from hub.clock import machine_time
from hub.errors import UserError
from hub.settings import Settings
from office.decisions.library.act_import.extraction import Extracted, extract
from office.decisions.library.act_import.rules import DOUBTFUL
from office.decisions.library.adding import Added, Outcome, add_act, find_stored
from office.decisions.library.reading.acts import ParsedAct, read_act
from office.decisions.library.texts import index_rest
from office.kit.changes import change
from office.kit.files import viruses
from office.kit.files.content import inspect_file, save_file
from office.kit.files.quota import require_quota
from office.kit.files.store import require_disk_space
from office.sessions.documents.pipeline.erasure import discard

log = logging.getLogger(__name__)


def import_file(
    office: Engine,
    settings: Settings,
    user: ActingUser,
    file: IO[bytes],
    name: str,
    on_page: Callable[[int, int], None] = lambda done, total: None,
    *,
    released: bool = False,
) -> Added:
    """Check a file, read it and add its act to the library.

    Return what became of it. A known file is not read again. One with a doubtful secrecy mark is
    refused, unless its uploader has `released` it.
    """
    info = inspect_file(file, machine_time())
    with office.connect() as connection:
        if known := find_stored(connection, info.digest):
            return known
    require_quota(settings, info.size)
    require_disk_space(settings, settings.data_dir, 2 * info.size)
    viruses.scan(settings, file)
    extracted = extract(settings, file, name, info.type, on_page)
    if extracted.doubtful and not released:
        raise UserError(DOUBTFUL)
    parsed = _parse(extracted, name)
    digest = save_file(office, settings, file, machine_time())
    with change(office, user, machine_time()) as tx:
        added = add_act(tx, parsed, name, digest)
    if added.outcome == Outcome.IMPORTED:
        index_rest(office, added.key)  # a command has no worker to leave it to
    else:
        discard(office, settings, [digest])  # unless it waits as another text
    return added


def _parse(extracted: Extracted, name: str) -> ParsedAct:
    """Read an act from the extracted paragraphs, or raise a `UserError`. A scan gets a doubt."""
    if not any(letter.isalpha() for paragraph in extracted.paragraphs for letter in paragraph):
        raise UserError("act_import.no_text")
    try:
        parsed = read_act(extracted.paragraphs, name)
    except Exception as error:  # a fault over one odd text must not stop a thousand others
        log.exception("an act could not be parsed")
        raise UserError("jobs.fault", error=type(error).__name__) from error
    # Recognition misreads digits, and numbers and days are often handwritten.
    return replace(parsed, doubts=[*parsed.doubts, "scan"]) if extracted.scanned else parsed
