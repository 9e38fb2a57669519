"""A council that has sat, and whose own settings would let exports tell of its closed sitting."""

from collections.abc import Iterator

import pytest

from tests.office.public.publishing.council import Council, having_sat


@pytest.fixture
def council(office) -> Iterator[Council]:
    with having_sat(office) as made:
        yield made
