"""The mail server and the worker of the delegates' tests."""

from tests.office.sessions.members.conftest import mailing, postbox, work

__all__ = ["mailing", "postbox", "work"]
