"""The temporary folder for a package's files. It is not in /tmp, which may be memory."""

import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

from hub.settings import Settings

FOLDER = "exchange-scratch"


@contextmanager
def scratch(settings: Settings) -> Iterator[Path]:
    (settings.data_dir / FOLDER).mkdir(mode=0o700, exist_ok=True)
    with TemporaryDirectory(dir=settings.data_dir / FOLDER) as folder:
        yield Path(folder)


def sweep(settings: Settings) -> None:
    """Remove what a killed worker has left. It may be large, or an undetected secret."""
    shutil.rmtree(settings.data_dir / FOLDER, ignore_errors=True)
