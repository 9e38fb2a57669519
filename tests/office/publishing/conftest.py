"""A council that has sat, and whose own settings would let exports tell of its closed sitting."""

from collections.abc import Iterator

import pytest

from tests.office.documents.papers import papers_in
from tests.office.publishing.council import Council
from tests.office.publishing.published import Planted
from tests.office.record.archive.issued import mark_secret
from tests.office.record.archive.sessions import stored


@pytest.fixture
def council(office) -> Iterator[Council]:
    """Documents 1 to 4 belong to the items "nq", "cv", "kin" and "mat"."""
    record = Planted(closed_stops_export=False).sit()
    stored(office.hub.data, record)
    mark_secret(office.hub.data, "mat")
    with papers_in(office.hub.data) as papers:
        yield Council(office, papers, record)
