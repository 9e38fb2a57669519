"""What `test_in_browser.py` shares with other tests."""

from contextlib import contextmanager

from hub.auth.audit import ActingUser
from office.kit.changes import change


@contextmanager
def elsewhere(office):
    """Change the office's tables as another hub or the worker does."""
    with (
        office.tables() as engine,
        change(engine, ActingUser("C1", ""), office.hub.clock.now()) as tx,
    ):
        yield tx
