"""Moves a meeting with voters when the invitation that asks for it is issued."""

from __future__ import annotations

from datetime import date
from types import SimpleNamespace
from typing import TYPE_CHECKING, Any, cast

from msgspec.structs import replace

from hub.errors import UserError
from hub.web.typed_text import within
from office.kit.formats import parse_id
from office.kit.tables.cells import format_value
from office.paperwork.answers import take_requests
from office.paperwork.corrections import first_subject
from office.paperwork.drafts import RecordField
from office.petitions.meetings import host_views, papers, store
from office.petitions.meetings.rules import OPEN

if TYPE_CHECKING:
    from collections.abc import Mapping

    from sqlalchemy import Row

    from hub.web.requests import PageRequest
    from office.kit.changes import Change
    from office.paperwork.drafts import Draft

LONGEST_VENUE = 200


def load_invitation(request: PageRequest, key: str) -> Draft | None:
    """Return an invitation's draft, with the day, hour and venue as fields."""
    if (draft := papers.load_invitation(request, key)) is None:
        return None
    with request.site.office.connect() as connection:
        row = store.read(connection, parse_id(key))

    def reword(values: Mapping[str, str]) -> Draft:
        moved = cast("Row[Any]", SimpleNamespace(**{**row._mapping, **_columns(row, values)}))
        return replace(papers.invitation_draft(moved), fields=_fields_of(moved))

    return replace(draft, fields=_fields_of(row), reword=reword)


def _fields_of(row: Row[Any]) -> tuple[RecordField, ...]:
    fields = (
        RecordField("day", "meetings.day", "date", row.day.isoformat(), format_value(row.day)),
        RecordField("hour", "meetings.hour", "time", row.hour, row.hour),
        RecordField("venue", "meetings.venue", "place", row.venue, row.venue or row.place),
    )
    return tuple(replace(field, allowed=row.state in OPEN) for field in fields)


def _columns(row: Row[Any], values: Mapping[str, str]) -> dict[str, Any]:
    hour = values.get("hour", row.hour)
    if row.ends and row.ends <= hour:
        raise UserError("meetings.ends_early")
    return {
        "day": date.fromisoformat(values["day"]) if "day" in values else row.day,
        "hour": hour,
        "place": row.place,
        "venue": within(values.get("venue", row.venue), LONGEST_VENUE),
    }


def issued(tx: Change, paper: Row[Any]) -> None:
    kind, _, key = first_subject(tx.connection, paper.subject).partition(":")
    if kind != papers.SUBJECT or not (requests := take_requests(tx.connection, paper.subject)):
        return
    row = store.read(tx.connection, parse_id(key))
    for name, request in requests.items():
        request.require_unchanged(str(getattr(row, name)))
    store.amend(tx, row, _columns(row, {name: asked.value for name, asked in requests.items()}))
    if requests.keys() & {"day", "hour"}:
        host_views.ask_commune(tx, store.read(tx.connection, row.id))
