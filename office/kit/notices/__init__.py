"""Notifications about a person's work, shown in the office and sent by e-mail."""

from office.kit.notices.inbox import notify, unread
from office.kit.notices.mail import PATH as NOTICES_PATH

__all__ = ["NOTICES_PATH", "notify", "unread"]
