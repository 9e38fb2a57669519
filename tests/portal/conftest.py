"""The portal beside the office in which its reports are handled."""

from collections.abc import Iterator

import pytest

from tests.office.casework.feedback.conftest import street
from tests.office.conftest import backoffice
from tests.portal.public import Public

__all__ = ["backoffice", "street"]


@pytest.fixture
def public(street) -> Iterator[Public]:
    made = Public(street)
    yield made
    made.close()
