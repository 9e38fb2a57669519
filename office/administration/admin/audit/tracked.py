"""Which tables and columns of the office's change log appear in the audit log.

The change log holds whole rows, with citizens' words and the digests of keys. Only what is named
here is ever read from it.
"""

from collections.abc import Mapping
from enum import StrEnum, auto
from typing import Any

from msgspec import Struct

from office.sessions.meetings.tables import SWITCHES
from office.sessions.session.settings.rule_set import flatten_rules


class Category(StrEnum):
    """The five classes of entry that Decision 742/QĐ-BTTTT asks for."""

    ACCESS = auto()
    ADMIN_SIGN_IN = auto()
    ERROR = auto()
    ACCOUNT = auto()
    CONFIGURATION = auto()


class TrackedTable(Struct, frozen=True):
    """An office table whose changes appear in the audit log.

    Its labels are the catalogue keys `audit.table_NAME` and, for a column, `audit.field_COLUMN`.
    """

    category: Category
    subject: str  # the column that says whom or what a row is about, or ""
    columns: tuple[str, ...]
    context: tuple[str, ...] = ()  # shown even when they have not changed
    only_if: str = ""  # a column; rows in which it is not `only_value` are left out
    only_value: str | bool = True

    def values(self, row: Mapping[str, Any]) -> dict[str, Any]:
        """Return what the audit log may show of a row."""
        values = {name: row.get(name) for name in self.columns}
        return values | flatten_rules(values.pop(RULES, None) or {})


def _right(subject: str, *columns: str, context: tuple[str, ...] = ()) -> TrackedTable:
    return TrackedTable(Category.ACCOUNT, subject, columns, context)


def _setting(subject: str, *columns: str, context: tuple[str, ...] = ()) -> TrackedTable:
    return TrackedTable(Category.CONFIGURATION, subject, columns, context)


RULES = "content"  # the column that holds a whole `RuleSet`
ROSTER_DETAILS = "roster_detail"  # its rows name a mandate, and not its holder
_DAYS = ("first_day", "last_day")
_LINK = ("body", "address", "revoked_at")
TRACKED = {
    "post": _right("person", "person", "unit", "rank", "title", *_DAYS, context=("unit",)),
    "deputy": _right("person", "person", "post", *_DAYS, context=("post",)),
    "unit": _right("name", "name", "kind", *_DAYS),
    "unit_merger": _right("", "unit", "heir", "day"),
    "roster_mandate": _right("person", "person", "term", *_DAYS),
    "suspension": _right("person", "person", *_DAYS),
    ROSTER_DETAILS: TrackedTable(
        Category.ACCOUNT, "mandate", ("value", "first_day"), only_if="field", only_value="secretary"
    ),
    "supervision_member": _right("person", "supervision", "rank", context=("supervision",)),
    "letter_permit": _right("id", "granted_by"),
    "api_key": _right("name", "name", "purpose", "an_hour", "owner", "revoked_on"),
    "signing_certificate": _right("person", "name", "issuer", "serial", "until", "confirmed"),
    "signing_picture": _right("holder", "file"),
    "phone_account": _right("person", "seal", "service", "holder"),
    "task_link": _right("", "task", "owner", "person", *_LINK, context=("task", "body")),
    "petition_link": _right("", "paper", *_LINK, context=("paper", "body")),
    "feedback_link": _right("", "feedback", *_LINK, context=("feedback", "body")),
    "meeting_invitation": TrackedTable(
        Category.ACCOUNT,
        "person",
        ("session", "by_link", "address", "withdrawn"),
        context=("session",),
        only_if="by_link",
    ),
    "wall_display": _right("display", "display"),
    "code_reissue": _right("subject", "identity_check"),
    "portal_look": _setting(
        "",
        *("name", "title", "name_en", "title_en", "address", "phone", "email", "small"),
        *("emblem", "level", "place", "venue", "modules_off", "responsible", "data_protection"),
    ),
    "rule_set": _setting("body", RULES),
    "body_rules": _setting(
        "body", "quorum", "majority", "secretary", "invited", "casting_vote", *SWITCHES[1:]
    ),
    "deadline_rule": _setting("code", "days", "working", "basis", "first_day"),
    "calendar_day": _setting("day", "day", "works"),
    "convening_setting": _setting(
        "", "notice_days", "answer_days", "document_days", "reminder_days", "template_name"
    ),
    "inbox_switch": _setting("", "takes_submissions"),
    "delegate_message_switch": _setting("", "takes_messages", "answer_days"),
    "feedback_switch": _setting("", "takes_reports", "hotline", "text_number", "screening_hours"),
    "feedback_limit": _setting("", "kind", "unit", "days", context=("kind", "unit")),
    "petition_reminder_days": _setting("", "before", "after"),
    "task_reminder_days": _setting("", "unit", "before", "after", context=("unit",)),
    "minutes_customs": _setting("", "days", "recipients"),
    "recording_period": _setting("", "days"),
    "recording_choice": _setting("", "session", "keep", context=("session",)),
    "recording_deletion": _setting("", "session", "sitting"),
    "outgoing_code": _setting("id", "code"),
    "outgoing_start": _setting("series", "year", "last", context=("year",)),
    "centre_plan": _setting("", "month", "quarter", "year", "addresses", "owner"),
    "sharing_consent": _setting("", "superior", "totals"),
}
