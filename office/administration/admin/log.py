"""Record the administrator's actions in the audit log."""

from db.engine import write
from hub.auth.audit import AuditAction, record_audit
from hub.web.requests import PageRequest


def log_action(request: PageRequest, action: str, subject: str = "", **detail: str | int) -> None:
    """Log an action by its catalogue key, which has no placeholders. Never pass a secret.

    A detail's label is `doors.detail_NAME`. A value that is a catalogue key is translated.
    """
    with write(request.site.auth.engine) as connection:
        record_audit(
            connection,
            AuditAction.ADMINISTERED,
            request.acting_user,
            subject,
            request.now,
            what=action,
            **detail,
        )
