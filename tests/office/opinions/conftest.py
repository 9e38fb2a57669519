"""The mail server and the worker of the delegates' tests."""

from tests.office.members.conftest import mailing, postbox, work

__all__ = ["mailing", "postbox", "work"]
