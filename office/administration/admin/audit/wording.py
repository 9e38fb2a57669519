"""Put the audit log's entries into words, for the page and the export."""

import re

from msgspec import Struct
from sqlalchemy import Engine

from hub.auth.audit import AuditAction
from hub.catalogue import catalogue, text
from hub.meeting.base import HUB_ACTOR
from hub.web.rendering import format_audit_detail, format_timestamp
from office.administration.admin.audit.entries import FieldChange, LogEntry, Position, Value
from office.administration.admin.audit.names import AccountNames, ColumnHistory, sheet_holder_name
from office.administration.admin.audit.tracked import TRACKED
from office.kit.rights.tables import post, unit

_PEOPLE = ("person", "owner", "granted_by", "secretary")
_UNITS = ("unit", "heir")
_PLACEHOLDER = re.compile(r"\{[^}]*\}")
_ISO_DAY = re.compile(r"(\d{4})-(\d\d)-(\d\d)")


class WordedEntry(Struct, frozen=True, kw_only=True):
    """An entry in the reader's language."""

    id: str
    when: str
    who: str
    what: str
    subject: str
    changes: list[str]
    details: list[str]
    address: str
    category: str
    severity: str


class Wording:
    """Turns entries into words in one language.

    It names people and units as they were called when each entry was made.
    """

    def __init__(self, live: Engine, office: Engine | None, language: str) -> None:
        self._names = AccountNames(live)
        self.people = self._names.today
        self._language = language
        self._texts = catalogue(language)
        self._units = ColumnHistory(office, unit, "name")
        self._holders = ColumnHistory(office, post, "person")

    def action(self, name: str) -> str:
        key = f"audit.table_{name}" if name in TRACKED else f"doors.act_{name}"
        return self._texts.get(key, name)

    def describe(self, entry: LogEntry) -> WordedEntry:
        details = dict(entry.details)
        what = self.action(entry.action)
        if entry.operation:
            what = f"{what}: {self._texts[f'audit.{entry.operation}']}"
        elif entry.action == AuditAction.ADMINISTERED and "what" in details:
            what = self._label(str(details.pop("what")))
        setting = str(details.pop("setting", ""))
        subject = [self._name(entry.place, entry.subject), self._setting(setting)]
        return WordedEntry(
            id=entry.place.id,
            when=format_timestamp(entry.place.at),
            who=self._name(entry.place, entry.actor),
            what=what,
            subject=" · ".join(filter(None, subject)),
            changes=[self._change(entry.place, setting, change) for change in entry.changes],
            details=[self._detail(entry, name, value) for name, value in details.items()],
            address=entry.address,
            category=self._texts[f"audit.category_{entry.category}"],
            severity=self._texts[f"audit.severity_{entry.severity.name.lower()}"],
        )

    def _name(self, place: Position, person: str) -> str:
        if person == HUB_ACTOR:
            return self._texts["audit.hub"]
        return sheet_holder_name(person, self._language) or self._names.at(place).get(
            person, person
        )

    def _setting(self, name: str) -> str:
        """Return a setting's label, and for one of the server's also its name in the file."""
        label = self._texts.get(f"admin.name_{name}")
        return f"{label} ({name})" if label else self._label(name)

    def _label(self, name: str) -> str:
        kind, _, rest = name.partition(":")
        if kind in ("rule", "citation") and rest:
            return text(self._language, f"audit.{kind}", name=self._label(rest))
        keys = name, f"audit.field_{name}", f"words.setting.{name}"
        return next((self._texts[key] for key in keys if key in self._texts), name)

    def _detail(self, entry: LogEntry, name: str, value: Value) -> str:
        if entry.operation:
            return f"{self._label(name)}: {self._value(entry.place, name, value)}"
        if name == "reason":  # a refusal's values are not logged
            value = _PLACEHOLDER.sub("…", self._texts.get(str(value), str(value)))
        return format_audit_detail(self._language, name, value)

    def _change(self, place: Position, setting: str, change: FieldChange) -> str:
        before, after = (
            self._value(place, change.field, value) for value in (change.before, change.after)
        )
        if f"admin.name_{setting}" in self._texts:
            kind = "level" if setting == "security_level" else "choice"
            before, after = (self._texts.get(f"admin.{kind}_{raw}", raw) for raw in (before, after))
        field = self._label(change.field)
        return text(self._language, "audit.change", field=field, before=before, after=after)

    def _value(self, place: Position, field: str, value: Value) -> str:
        if value is None or value == "":
            return "–"
        if isinstance(value, bool) or value in ("true", "false"):
            return self._texts["audit.yes" if value in (True, "true") else "audit.no"]
        if (field, value) == ("value", "yes"):
            return self._texts["audit.yes"]
        if isinstance(value, int):
            return self._number(place, field, value)
        if field == "roles":
            return ", ".join(self._texts.get(f"doors.role_{role}", role) for role in value.split())
        if field == "modules_off":
            return ", ".join(
                self._texts.get(f"profile.module_{module}", module) for module in value.split()
            )
        if field in _PEOPLE:
            return self._name(place, value)
        choices = {
            "level": f"profile.level_{value}",
            "rank": f"units.rank_{value}",
            "kind": f"units.kind_{value}",
            "purpose": f"api_keys.purpose_{value}",
            "identity_check": f"lost_codes.check_{value}",
        }
        if field in choices:
            return self._texts.get(choices[field], value)
        day = _ISO_DAY.fullmatch(value)
        return day.expand(r"\3/\2/\1") if day else value

    def _number(self, place: Position, field: str, value: int) -> str:
        if field in _UNITS:
            return self._units.at(value, place)
        if field == "post":
            return self._name(place, self._holders.at(value, place))
        return format_timestamp(value) if field == "revoked_at" else str(value)
