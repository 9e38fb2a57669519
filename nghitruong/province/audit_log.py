"""The province's own audit log: who did what on its page or command line, and its collector."""

import asyncio
import logging
from contextlib import suppress

import msgspec
from sqlalchemy.exc import SQLAlchemyError

from db.engine import write
from hub.auth.audit import ActingUser, AuditAction, record_audit
from hub.errors import UserError
from nghitruong.province.actions import Action, perform
from nghitruong.province.province import Province
from nghitruong.province.settings import ProvinceSettings
from nghitruong.province.technicians import Technicians
from office.administration.admin.audit import forwarding, syslog
from office.administration.admin.audit.settings_file import log_settings
from office.kit.connections import ServiceError

CURSOR_FILE = "syslog.json"
log = logging.getLogger(__name__)


class AuditLog:
    """The audit table of the technicians' database."""

    def __init__(self, technicians: Technicians) -> None:
        self._technicians = technicians
        self.failure: ServiceError | None = None  # of the last delivery to the collector

    def record(self, action: AuditAction, user: ActingUser, subject: str, **detail: str) -> None:
        """Write an entry. A full disk must not stop the technician who is about to clear it."""
        technicians = self._technicians
        try:
            with write(technicians.auth.engine) as connection:
                record_audit(connection, action, user, subject, technicians.now(), **detail)
        except (SQLAlchemyError, OSError) as error:
            log.warning("an action was not audited: %s", type(error).__name__)

    async def perform(self, province: Province, action: Action, user: ActingUser) -> None:
        """Queue an action and log it, with its refusal if any. The recovery code is left out."""
        detail = {"what": f"province.do_{action.action}"}
        given = {"file": action.file_name, "folder": action.folder, "release": action.release}
        detail |= {name: value for name, value in given.items() if value}
        if action.lines.strip():
            detail["name"] = ", ".join(action.lines.strip().splitlines())
        subject = action.council
        with suppress(UserError):  # there is none, or the action is refused below
            record = province.find(action.council).record
            subject = record.name
            if action.action == "quota":
                detail |= {"before": str(record.quota_mb), "after": str(action.quota_mb)}
        if refusal := await perform(province, action):
            detail["reason"] = refusal.reason
        done = AuditAction.REFUSED if refusal else AuditAction.ADMINISTERED
        await asyncio.to_thread(self.record, done, user, subject, **detail)

    async def run(self, settings: ProvinceSettings) -> None:
        """Log the edits of `province.toml`, then send entries to the collector until cancelled."""
        with suppress(SQLAlchemyError, OSError):  # the next start logs them
            await asyncio.to_thread(self.log_settings, settings)
        while settings.syslog_host:
            try:
                await asyncio.to_thread(self.forward)
            except (SQLAlchemyError, OSError) as error:
                log.warning("the audit log was not sent: %s", type(error).__name__)
            await asyncio.sleep(forwarding.EVERY.total_seconds())

    def log_settings(self, settings: ProvinceSettings) -> None:
        """Log the settings that differ from those of the last start."""
        fields = [field for field in msgspec.structs.fields(settings) if field.name != "folder"]
        values = {field.name: getattr(settings, field.name) for field in fields}
        defaults = {field.name: field.default for field in fields if not field.required}
        log_settings(self._technicians.auth, values, defaults, self._technicians.now())

    def forward(self) -> None:
        """Send one batch of the entries that the collector lacks."""
        auth = self._technicians.auth
        file = auth.settings.data_dir / CURSOR_FILE
        sent: dict[str, int] = {}
        with suppress(FileNotFoundError, msgspec.DecodeError):  # then all is sent again
            sent = msgspec.json.decode(file.read_bytes(), type=dict[str, int])
        collector = syslog.collector_name(auth.settings)
        last = sent.get(collector, 0)
        if not (
            entries := forwarding.audit_entries_after(auth.engine, last, self._technicians.now())
        ):
            return
        try:
            forwarding.send_entries(auth.settings, auth.engine, entries)
        except ServiceError as error:
            self.failure = error
            return
        self.failure = None
        file.write_bytes(msgspec.json.encode(sent | {collector: entries[-1].place.number}))
