"""Notices: what changes a person's work, in the page and by e-mail."""

from office.kit.notices.inbox import notify, unread

__all__ = ["notify", "unread"]
