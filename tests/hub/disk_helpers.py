"""What `test_disk.py` shares with other tests."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.support.failures import expects_error
from tests.support.machine import needs
from tests.support.servers import Disk

pytestmark = [
    pytest.mark.slow,
    pytest.mark.no_cover,
    pytest.mark.timeout(120),
    needs("mounts"),
    expects_error("the disk is full|nothing was recorded", always=False),
]
MEGABYTES, FILES = 24, 64


@pytest.fixture
def disk(tmp_path: Path) -> Iterator[Disk]:
    folder = tmp_path / "disk"
    folder.mkdir()
    made = Disk(folder, MEGABYTES)
    try:
        yield made
    finally:
        made.close()
