"""Write a file whole or not at all, by renaming a temporary file over it."""

import os
import secrets
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import BinaryIO


@contextmanager
def writing(
    file: Path, *, mode: int = 0o666, sync: bool = True, temporary: Path | None = None
) -> Iterator[BinaryIO]:
    """Yield a stream whose content replaces `file` when the block ends.

    After an error the file is as it was, and the temporary file is gone.

    `mode`, less the umask, holds from the first byte. With `sync`, the content is on the disk
    before it gets the name. The name itself survives a power cut only after `sync_folder`.

    The temporary file is hidden and has a random name, so several writers may run at once. Pass
    `temporary`, on the same disk, if a cleaner looks for that name, or if a single writer should
    replace what a crash has left.
    """
    if temporary is None:
        temporary = file.with_name(f".{file.name}.{secrets.token_hex(4)}")
    else:
        temporary.unlink(missing_ok=True)  # it would keep its mode and its readers
    descriptor = os.open(temporary, os.O_WRONLY | os.O_CREAT | os.O_EXCL, mode)
    try:
        with open(descriptor, "wb") as stream:
            yield stream
            if sync:
                sync_stream(stream)
        temporary.replace(file)
    except BaseException:
        with suppress(OSError):  # the first error says more
            temporary.unlink()
        raise


def write(
    file: Path,
    content: bytes,
    *,
    mode: int = 0o666,
    sync: bool = True,
    temporary: Path | None = None,
) -> None:
    """Replace a file's content. The options are those of `writing`."""
    with writing(file, mode=mode, sync=sync, temporary=temporary) as stream:
        stream.write(content)


def sync_stream(stream: BinaryIO) -> None:
    """Bring what was written to a stream to the disk."""
    stream.flush()
    os.fsync(stream.fileno())


def sync_folder(folder: Path) -> None:
    """Bring a folder's entries to the disk."""
    descriptor = os.open(folder, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)
