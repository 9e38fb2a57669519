"""Gives a stored file to a child process, and stores what the child makes of it."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from tempfile import TemporaryFile
from typing import IO

from sqlalchemy import Engine, select

from hub.settings import Settings
from office.kit.files.content import save_file, storage_key
from office.kit.files.store import open_store, require_disk_space, store_errors
from office.kit.files.tables import files
from office.sessions.documents.pipeline.children import start_parser
from office.sessions.documents.pipeline.converter import Workspace


@contextmanager
def open_bench(
    settings: Settings, still_wanted: Callable[[], None] = lambda: None
) -> Iterator[Workspace]:
    scratch = settings.data_dir  # /tmp may be memory
    with (
        TemporaryFile(buffering=0, dir=scratch) as source,
        TemporaryFile(buffering=0, dir=scratch) as result,
        start_parser(source, result) as child,
    ):
        yield Workspace(source, result, child, still_wanted)


def fetch(office: Engine, settings: Settings, bench: Workspace, digest: str) -> str:
    with office.connect() as connection:
        file = connection.execute(select(files).filter_by(digest=digest)).one()
    require_disk_space(settings, settings.data_dir, file.size)
    with store_errors(), open(bench.source.fileno(), "wb", closefd=False) as copy:
        copy.writelines(open_store(settings).read(storage_key(digest)))
    return str(file.type)


def store(office: Engine, settings: Settings, content: IO[bytes], now: int) -> str:
    require_disk_space(settings, settings.data_dir, content.seek(0, 2))
    return save_file(office, settings, content, now)
