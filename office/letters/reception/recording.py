"""The recording of an online reception, sealed and opened as a letter's scans are."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from hub.meeting.base import Refused
from office.kit.rights import Policy, actor_of, require
from office.kit.slice import Page
from office.kit.written import id_in
from office.letters import scans
from office.letters.identity import key_of
from office.letters.reception import visiting
from office.letters.reception.paths import VISITS
from office.letters.reception.rules import Consent
from office.letters.reception.tables import recordings
from office.letters.rights import KEEP, READ

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.letters.identity import Shown


def listed(connection: Connection, ask: Ask, visit: RowMapping, who: Shown) -> list[scans.Scan]:
    key = None if who.protected else key_of(ask.site.doors.settings)
    return scans.scans_of(connection, visit["id"], key, OF_VISITS)


def _asked(connection: Connection, ask: Ask, action: Policy) -> RowMapping:
    return require(actor_of(ask), action, visiting.read(connection, id_in(ask.path["id"])))


def _add(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        if _asked(connection, ask, KEEP)["consent"] != Consent.GIVEN:
            raise Refused("reception.consent_needed")
    return scans.add(ask, OF_VISITS)


OF_VISITS = scans.Holder(recordings, "visit", VISITS, _asked)
_ONE = partial(scans.one, holder=OF_VISITS)
PAGES = (
    Page(f"{VISITS}/{{id}}/scans", KEEP.allowed, post=_add, file=True),
    Page(f"{VISITS}/{{id}}/scans/{{scan}}", READ.allowed, _ONE, _ONE),
)
