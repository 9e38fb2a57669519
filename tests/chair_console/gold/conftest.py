"""Starts the desk's gold key once for each test module."""

import pytest

from tests.chair_console.gold.key import gold_key


@pytest.fixture(scope="module")
def key():
    with gold_key() as made:
        yield made
