"""What `test_standby.py` shares with other tests."""

from collections.abc import Iterator

import pytest

from tests.support.standby import Machine, two_machines


@pytest.fixture
def machines() -> Iterator[tuple[Machine, Machine]]:
    first, second = Machine(), Machine(blank=True)
    try:
        two_machines(first, second)
        yield first, second
    finally:
        first.close()
        second.close()
