"""Checks a submitted resolution against the journal just before it is signed or numbered."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec import convert
from sqlalchemy import select

from db import journal
from hub.catalogue import text
from hub.meeting.base import UserError
from office.kit.database.live import read_live
from office.kit.slice import SigningNote
from office.official.document import Signer
from office.outgoing.operations import State
from office.paperwork.signers import is_council_chair
from office.record.loader import whole_account_since
from office.record.resolutions.resolution import resolutions_of
from office.record.resolutions.store import path_of, rows_where
from office.record.resolutions.sync import DECIDING, UNISSUED
from office.record.resolutions.tables import resolutions
from office.record.resolutions.voted_draft import is_supplied, voted_draft

if TYPE_CHECKING:
    from collections.abc import Iterator

    from sqlalchemy import Engine

    from hub.settings import Settings
    from hub.web.requests import PageRequest


def check_signing(office: Engine, settings: Settings, paper: int) -> None:
    """The job that returns such a paper runs seconds later, and not at all without a worker."""
    with office.connect() as connection:
        rows = rows_where(connection, resolutions.c.paper == paper)
    for row in (entry for entry in rows if entry.state in UNISSUED):
        last = _last_decision(settings, row.session)
        account = whole_account_since(settings, office, row.session, last)
        with office.connect() as connection:
            resolution = {entry.item: entry for entry in resolutions_of(connection, account)}.get(
                row.item
            )
        if resolution is None or resolution.stage == "overtaken":
            raise UserError("resolutions.cannot_sign")
        if any(point.open for point in resolution.checks):  # submitted by an earlier release
            raise UserError("resolutions.unconfirmed")


def signing_notes(request: PageRequest, paper: int) -> Iterator[SigningNote]:
    with request.site.office.connect() as connection:
        rows = rows_where(connection, resolutions.c.paper == paper)
    unsigned = (*UNISSUED, State.NUMBERED)  # on paper, the number may come first
    for row in (entry for entry in rows if entry.state in unsigned and entry.locked):
        signers = convert(row.locked["signers"], list[Signer])
        if not row.closed and not all(map(is_council_chair, signers)):
            yield SigningNote(
                text(request.user.language, "resolutions.other_signer"),
                f"{path_of(row.session, row.item)}#details",
                text(request.user.language, "resolutions.details"),
            )
    for row in (entry for entry in rows if entry.state in unsigned and is_supplied(entry)):
        key = (
            "resolutions.sign_replaced" if voted_draft(row).pieces else "resolutions.sign_supplied"
        )
        signs = any(entry["person"] == request.session.person for entry in row.locked["signers"])
        if signs or not row.closed:  # the reason may tell of a closed sitting
            yield SigningNote(
                text(request.user.language, key, reason=row.chosen["reason"]),
                f"{path_of(row.session, row.item)}/difference",
                text(request.user.language, "resolutions.difference"),
            )


def _last_decision(settings: Settings, session: int) -> str:
    event = journal.event.c
    digests = select(event.digest).where(event.meeting == session, event.name.in_(DECIDING))
    with read_live(settings) as connection:
        digest = connection.scalar(digests.order_by(event.number.desc()).limit(1))
    return bytes(digest or b"").hex()
