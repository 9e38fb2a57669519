"""What `test_everyday.py` shares with other tests."""

from tests.releases.opening_helpers import read_member

RELEASE = "6befadfa"


def kept(name):
    return read_member(RELEASE, f"everyday/kept/{name}")
