"""Record whether the connection to an outside service works. Call these outside any transaction.

Record only errors of the connection itself, not the service's refusal of a single item.
"""

import logging
from collections.abc import Iterator
from contextlib import contextmanager

from sqlalchemy import Engine, func
from sqlalchemy.exc import SQLAlchemyError

from db.engine import write
from hub.errors import UserError
from office.kit.connections.errors import ServiceError
from office.kit.connections.tables import connection_status

log = logging.getLogger(__name__)


def record_success(office: Engine, name: str, now: int) -> None:
    _record(office, name, success_at=now, failing_since=None)


def record_error(office: Engine, name: str, now: int, error: UserError) -> None:
    _record(
        office,
        name,
        error_at=now,
        error={"reason": error.reason, "values": error.values},
        failing_since=func.coalesce(connection_status.c.failing_since, now),
    )


@contextmanager
def recording(office: Engine, name: str, now: int) -> Iterator[None]:
    """Record the block's success, or its `ServiceError`, which is raised again."""
    try:
        yield
    except ServiceError as error:
        record_error(office, name, now, error)
        raise
    record_success(office, name, now)


def _record(office: Engine, name: str, **values: object) -> None:
    """Update or insert a connection's status. A failure to do so is only logged."""
    update = connection_status.update().filter_by(name=name).values(values)
    try:
        with write(office) as connection:
            if not connection.execute(update).rowcount:
                connection.execute(connection_status.insert().values(name=name))
                connection.execute(update)
    except (SQLAlchemyError, OSError) as error:  # the caller must not repeat work that is done
        log.warning("the status of %s was not recorded: %s", name, type(error).__name__)
