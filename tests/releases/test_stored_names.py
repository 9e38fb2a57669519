"""The names that a release stored or mailed still exist."""

from pathlib import Path

from tests.releases.stored_names import current_names


def test_no_stored_name_has_disappeared():
    released = set(Path(__file__).with_name("names.txt").read_text().splitlines())
    assert released - current_names() == set()
