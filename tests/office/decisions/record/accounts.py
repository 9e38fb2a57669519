"""Accounts of recorded and of golden journals, made without a hub."""

from collections.abc import Iterable, Mapping

import msgspec

from db.journal import Row
from hub.record.boxes import Box
from hub.record.proof import verify_journal
from office.decisions.record.account import Account, Part
from office.decisions.record.account_builder import AccountBuilder
from tests.hub.record.records import Recorded


def account_of_rows(
    rows: Iterable[Row],
    boxes: Mapping[str, Box] | None = None,
    part: Part = Part.OPEN,
    secret: Iterable[str] = (),
) -> Account:
    """Return the account as a page gets it from its child."""
    teller = AccountBuilder()
    made = teller.account(1, verify_journal(rows, boxes or {}, teller.see), part, secret)
    return msgspec.json.decode(msgspec.json.encode(made), type=Account)


def account_of(record: Recorded, part: Part = Part.OPEN, secret: Iterable[str] = ()) -> Account:
    return account_of_rows(record.rows, record.boxes, part, secret)
