"""Turns the two sources of the audit log into one kind of entry, `LogEntry`.

One source is the hub's audit table. The other is the office's change log, of which only the tables
in `TRACKED` count.
"""

import json
import re
from enum import IntEnum
from typing import NamedTuple

from msgspec import Struct
from sqlalchemy import or_, select

from db.audit import audit
from hub.auth.audit import AuditAction
from office.administration.admin.audit.tracked import TRACKED, Category
from office.kit.database.records import Record
from office.kit.database.tables import ChangedRow, changed_rows, changes

Value = str | int | bool | None
AUDIT_ROW = -1  # the `position` of an entry that comes from the audit table
AUDIT_ROWS = select(audit)
CHANGED_ROWS = select(changed_rows, changes.c.at, changes.c.actor, changes.c.address)
# Of a table with `only_if`, keep just the rows in which that column has or had that value.
CHANGED_ROWS = CHANGED_ROWS.join_from(changed_rows, changes).where(
    *(
        or_(
            changed_rows.c.table_name != name,
            *(
                side.contains(f'"{table.only_if}":{json.dumps(table.only_value)}')
                for side in changed_rows.c["before", "after"]
            ),
        )
        for name, table in TRACKED.items()
        if table.only_if
    )
)
_CATEGORIES = {
    Category.ACCESS: (
        AuditAction.SIGNED_IN,
        AuditAction.SIGNED_OUT,
        AuditAction.PROVEN,
        AuditAction.EXPORTED,
    ),
    Category.ADMIN_SIGN_IN: (AuditAction.REAUTHENTICATED,),
    Category.ERROR: (
        AuditAction.REFUSED,
        AuditAction.NOT_ALLOWED,
        AuditAction.DEVICE_LOCKED,
        AuditAction.ACCOUNT_LOCKED,
        AuditAction.BACKUP_FAILED,
        AuditAction.RESTORE_TRIAL_FAILED,
        AuditAction.NOT_REPEATED,
        AuditAction.EVENTS_LOST,
        AuditAction.SESSION_LOST,
    ),
    Category.CONFIGURATION: (
        AuditAction.ADMINISTERED,
        AuditAction.SETTINGS_CHANGED,
        AuditAction.SETTINGS_FILE_CHANGED,
        AuditAction.SETTINGS_REVIEWED,
        AuditAction.GUIDE_STARTED,
        AuditAction.GUIDE_SKIPPED,
        AuditAction.GUIDE_ENDED,
        AuditAction.SESSION_STORED,
        AuditAction.SESSION_DELETED,
        AuditAction.REHEARSED,
        AuditAction.BACKED_UP,
        AuditAction.RESTORE_TRIED,
        AuditAction.KEY_ADDED,
        AuditAction.RECORD_RESTORED,
    ),
}
_CHANGED_FIELDS: dict[str, str] = {
    AuditAction.ACCOUNT_RENAMED: "name",
    AuditAction.ROLES_CHANGED: "roles",
    AuditAction.DEVICE_BOUND: "person",
    AuditAction.DEVICE_ENROLLED: "person",
}
# Every action: those of the audit table, and the names of the tracked tables.
ACTIONS: dict[str, Category] = (
    {action.value: Category.ACCOUNT for action in AuditAction}
    | {action.value: category for category, actions in _CATEGORIES.items() for action in actions}
    | {name: table.category for name, table in TRACKED.items()}
)


class AuditRow(Record, frozen=True):
    """A row of the hub's audit table, as `AUDIT_ROWS` selects it."""

    number: int
    at: int
    actor: str
    act: str
    subject: str
    address: str
    detail: str  # JSON


class AttributedRow(ChangedRow, frozen=True):
    """A changed row with who changed it and when, as `CHANGED_ROWS` selects it."""

    at: int
    actor: str
    address: str


class Severity(IntEnum):
    """The severity of an entry, numbered as in RFC 5424."""

    ERROR = 3
    WARNING = 4
    NOTICE = 5
    INFO = 6


class Position(NamedTuple):
    """An entry's place in the log, which sorts by time."""

    at: int
    number: int  # of the audit row or of the change
    position: int  # within the change

    @property
    def id(self) -> str:
        return str(self.number) if self.position == AUDIT_ROW else f"{self.number}.{self.position}"


class FieldChange(Struct, frozen=True):
    field: str
    before: Value
    after: Value


class LogEntry(Struct, frozen=True, kw_only=True):
    place: Position
    actor: str
    address: str
    action: str
    operation: str = ""  # on a tracked table: "added", "changed" or "removed"
    subject: str
    details: dict[str, Value]
    changes: list[FieldChange]

    @property
    def category(self) -> Category:
        return ACTIONS.get(self.action, Category.ACCOUNT)

    @property
    def severity(self) -> Severity:
        if self.action in (AuditAction.BACKUP_FAILED, AuditAction.RESTORE_TRIAL_FAILED):
            return Severity.ERROR
        if self.category is Category.ERROR:
            return Severity.WARNING
        return Severity.INFO if self.category is Category.ACCESS else Severity.NOTICE


def from_audit_row(row: AuditRow) -> LogEntry:
    action, details = row.act, json.loads(row.detail)
    if action == AuditAction.ADMINISTERED and details.get("what") == "admin.setting_changed":
        action = AuditAction.SETTINGS_CHANGED
        details = {
            name: _without_prefix(value) for name, value in details.items() if name != "what"
        }
    if action == AuditAction.REVOKED and details == {"count": 0}:  # as earlier releases put it
        action, details = AuditAction.CREDENTIALS_WITHDRAWN, {}
    changed = []
    if "after" in details:
        field = _CHANGED_FIELDS.get(action, "value")
        changed.append(FieldChange(field, details.pop("before", None), details.pop("after")))
    return LogEntry(
        place=Position(row.at, row.number, AUDIT_ROW),
        actor=row.actor,
        address=row.address,
        action=action,
        subject=row.subject,
        details=details,
        changes=changed,
    )


def _without_prefix(value: Value) -> Value:
    """Return the setting or choice for which the settings' form has logged a catalogue key."""
    return re.sub(r"^admin\.(name|level|choice)_", "", value) if isinstance(value, str) else value


def from_changed_row(row: AttributedRow) -> LogEntry | None:
    """Turn a change of a tracked table into an entry, or None if no tracked column changed."""
    table = TRACKED[row.table_name]
    old, new = (json.loads(side or "{}") for side in (row.before, row.after))
    before, after = (
        {name: _plain(value) for name, value in table.values(side).items()} for side in (old, new)
    )
    changed = [
        FieldChange(name, before.get(name), after.get(name))
        for name in before | after
        if before.get(name) != after.get(name)
    ]
    if old and new and not changed:
        return None
    unchanged = [name for name in table.context if before[name] == after[name] is not None]
    return LogEntry(
        place=Position(row.at, row.change, row.position),
        actor=row.actor,
        address=row.address,
        action=row.table_name,
        operation="changed" if old and new else "added" if new else "removed",
        subject=str((new or old).get(table.subject) or ""),
        details={name: after[name] for name in unchanged},
        changes=changed,
    )


def _plain(value: object) -> Value:
    """Return a column's value as the log keeps it: None if empty, JSON if it is no scalar."""
    if value is None or value == "":
        return None
    return value if isinstance(value, str | int) else json.dumps(value, ensure_ascii=False)
