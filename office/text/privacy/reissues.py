"""Records that a citizen's code was replaced, which ends the earlier one."""

from collections.abc import Sequence
from enum import StrEnum, auto

from sqlalchemy import Connection, select

from office.kit.changes import Change
from office.text.privacy.tables import reissues


class IdentityCheck(StrEnum):
    ID_CARD = auto()
    CALL_BACK = auto()
    MAIL = auto()


def record_reissue(tx: Change, subject: str, check: IdentityCheck) -> None:
    tx.insert(reissues, subject=subject, person=tx.by.actor, identity_check=check, at=tx.now)


def reissue_times(connection: Connection, subject: str) -> Sequence[int]:
    query = select(reissues.c.at).filter_by(subject=subject)
    return connection.scalars(query.order_by(reissues.c.id)).all()


def count_reissues(connection: Connection, subject: str) -> int:
    return len(reissue_times(connection, subject))
