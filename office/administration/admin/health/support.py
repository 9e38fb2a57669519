"""Builds the support file, a JSON report that an administrator can send to whoever helps them.

It is built from an allow-list, and never holds text that anybody typed.
"""

import os
import platform
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from importlib.metadata import PackageNotFoundError, version

import msgspec
from sqlalchemy import func, select
from sqlalchemy.exc import SQLAlchemyError

from db.engine import LIVE_FILE, OFFICE_FILE
from hub.clock import localtime
from office.administration.admin.health.findings import Report, flatten
from office.administration.admin.health.installation import Installation
from office.kit.jobs.tables import State, jobs
from office.kit.registry import job_kinds

# Numbers, switches and fixed choices.
SHOWN_SETTINGS = (
    *("port", "tls", "behind_proxy", "language", "edges", "portal", "portal_port", "broadcast"),
    *("media", "media_port", "media_processes", "media_engine", "smtp_port", "smtp_security"),
    *("files_spare_mb", "file_limit_mb", "recordings_spare_mb", "totp_required", "log_level"),
    *("exchange_protocol", "exchange_allow_http"),
)
# Of these, the file says only whether they are set.
NAMED_SETTINGS = (
    *("oidc_issuer", "oidc_mfa_acr"),
    *("signing_smartca_url", "signing_mysign_url", "signing_remote_url", "signing_time_url"),
    *("origins", "database_url", "redis_url", "smtp_host", "smtp_user", "sms_url", "turn_urls"),
    *("exchange_url", "exchange_folder", "files_at", "s3_bucket", "recordings_at", "speech_model"),
)
FINDING_VALUES = ("megabytes", "hours", "minutes", "count", "port", "error", "parts", "connection")
PACKAGES = ("nghitruong", "sqlalchemy", "starlette", "uvicorn", "cryptography", "psycopg")


def support_file(installation: Installation, report: Report) -> bytes:
    settings = installation.settings
    with suppress(SQLAlchemyError):
        settings = installation.effective_settings()
    content = {
        "made_at": localtime(installation.now).isoformat(),
        "versions": {name: _or_none(partial(version, name)) for name in PACKAGES},
        "system": _system(),
        "running": installation.running,
        "checks": [
            {
                "check": name,
                "status": finding.status,
                "code": finding.code,
                **{key: finding.values[key] for key in FINDING_VALUES if key in finding.values},
            }
            for name, finding in flatten(report)
        ],
        "settings": {name: getattr(settings, name) for name in SHOWN_SETTINGS},
        "configured": [name for name in NAMED_SETTINGS if getattr(settings, name)],
        "database_bytes": {
            name: _or_none(partial(os.path.getsize, settings.data_dir / name))
            for name in (LIVE_FILE, OFFICE_FILE)
        },
        "jobs": _or_none(partial(_job_counts, installation)),
    }
    return msgspec.json.format(msgspec.json.encode(content)) + b"\n"


def distribution_name() -> str | None:
    with suppress(OSError):
        return platform.freedesktop_os_release()["PRETTY_NAME"]
    return None


def _system() -> dict[str, object]:
    return {
        "distribution": distribution_name(),
        "kernel": platform.release(),
        "architecture": platform.machine(),
        "python": platform.python_version(),
        "processors": os.cpu_count(),
        "memory_bytes": os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE"),
        "load": _or_none(os.getloadavg),
    }


def _job_counts(installation: Installation) -> dict[str, int]:
    known = jobs.c.kind.in_(list(job_kinds())) & jobs.c.state.in_(list(State))
    query = select(jobs.c.kind, jobs.c.state, func.count()).where(known)
    rows = installation.office_rows(jobs, query.group_by(jobs.c.kind, jobs.c.state))
    return {f"{kind} {state}": count for kind, state, count in rows}


def _or_none(read: Callable[[], object]) -> object:
    """Return what `read` returns, or None if it fails.

    The support file is needed most when something cannot be read.
    """
    with suppress(OSError, SQLAlchemyError, PackageNotFoundError):
        return read()
    return None
