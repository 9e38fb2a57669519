"""Log how the settings that a server starts with differ from those of its last start."""

import json
import logging
import re
from collections.abc import Mapping

from sqlalchemy.exc import SQLAlchemyError

from hub.auth.audit import (
    ActingUser,
    AuditAction,
    entries_about,
    record_audit,
    start_up_transaction,
)
from hub.auth.service import AuthService
from hub.meeting.base import HUB_ACTOR
from hub.settings import default_values
from office.kit.stored_settings.allowed import SECRETS, without_credentials

HIDDEN = "••••"
_SECRET_NAME = re.compile(r".*(secret|password|token|_key)|database_url|redis_url")
log = logging.getLogger(__name__)


def log_hub_settings(auth: AuthService, now: int) -> None:
    """Log a hub's changed settings from the file, the environment and the command line."""
    settings, defaults = auth.settings, default_values()
    del defaults["data_dir"]
    given = {name: getattr(settings, name) for name in defaults.keys() - settings.stored}
    hub = settings.hub if settings.database_url else ""  # each hub of a cluster has its own file
    log_settings(auth, defaults | given, defaults, now, hub)


def log_settings(
    auth: AuthService,
    values: Mapping[str, object],
    defaults: Mapping[str, object],
    now: int,
    subject: str = "",
) -> None:
    """Log each value that differs from the one logged last, or else from its default.

    If the database can't be written, the server starts all the same and a later start logs them.
    """
    action, user = AuditAction.SETTINGS_FILE_CHANGED, ActingUser(HUB_ACTOR, "")
    try:
        changes = _changes(auth, values, defaults, subject)
        with start_up_transaction(auth) as connection:
            for detail in changes:
                record_audit(connection, action, user, subject, now, **detail)
    except SQLAlchemyError as error:
        log.warning("the changed settings were not logged: %s", type(error).__name__)


def _changes(
    auth: AuthService, values: Mapping[str, object], defaults: Mapping[str, object], subject: str
) -> list[dict[str, str]]:
    """Return the details to log for each setting that differs from its last logged value."""
    earlier = entries_about(auth, AuditAction.SETTINGS_FILE_CHANGED, subject)
    logged = {entry.detail["setting"]: entry.detail for entry in earlier}
    changes = []
    for name, value in values.items():
        new = _describe(auth, name, value)
        old = logged.get(name) or _describe(auth, name, defaults.get(name, ""))
        if any(old.get(part) != new.get(part) for part in ("after", "fingerprint")):
            changes.append({"setting": name, "before": str(old["after"]), **new})
    return changes


def _describe(auth: AuthService, name: str, value: object) -> dict[str, str]:
    """Return the details with which a setting's value is logged, with any secret hidden.

    If something is hidden, add a keyed fingerprint, so that a later start can tell that it changed.
    """
    whole = value if isinstance(value, str) else json.dumps(value)
    is_secret = whole and (name in SECRETS or _SECRET_NAME.fullmatch(name))
    shown = HIDDEN if is_secret else without_credentials(whole)
    if shown == whole:
        return {"after": shown}
    return {"after": shown, "fingerprint": auth.key.digest(name, whole.encode()).hex()[:12]}
