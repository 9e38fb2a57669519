"""Connections to outside services. The HTTP client is in `http`, which is slow to import."""

from collections.abc import Sequence

from office.kit.connections.connection import ServiceConnection
from office.kit.connections.errors import ServiceError
from office.kit.connections.status import record_error, record_success, recording
from office.kit.hooks import Hook, Reach
from office.kit.stored_settings.store import current_settings

__all__ = [
    "SERVICE_CONNECTIONS",
    "ServiceConnection",
    "ServiceError",
    "current_settings",
    "record_error",
    "record_success",
    "recording",
]


SERVICE_CONNECTIONS: Hook[Sequence[ServiceConnection]] = Hook(Reach.ACTIVE)
