"""Notifications about a person's work, shown in the office and sent by e-mail.

A *digest* is one mail with all of a person's due notices. A notice's *topic*, by which it is muted,
is the slice that sent it.
"""

from office.kit.notices.inbox import notify, unread
from office.kit.notices.mail import PATH as NOTICES_PATH

__all__ = ["NOTICES_PATH", "notify", "unread"]
