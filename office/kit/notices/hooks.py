"""The hooks by which a slice keeps its notices out of the mail."""

from collections.abc import Callable

from sqlalchemy import Connection

from office.kit.hooks import Hook
from office.kit.notices.tables import Notice

# Called with a notice and the time before it is mailed. True keeps it out of the mail.
NOTICE_OUTDATED: Hook[Callable[[Connection, Notice, int], bool]] = Hook()
# Called with a notice whose reader has no password, whether they have a PIN, and the time.
# True keeps it out of the mail: the slice sends it with a link that needs no account.
MAIL_WITH_LINK: Hook[Callable[[Connection, Notice, bool, int], bool]] = Hook()
