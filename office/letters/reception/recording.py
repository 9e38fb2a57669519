"""The recording of an online reception, sealed and opened as a letter's scans are."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from msgspec import structs

from hub.catalogue import text
from hub.meeting.base import Refused
from hub.web.download import safe_name
from office.kit.files.attachments import on_the_way
from office.kit.files.receiving import Received, upload_job
from office.kit.files.sealing import SEALED
from office.kit.files.uploads import start_upload
from office.kit.jobs import Outcome
from office.kit.rights import Policy, actor_of, require
from office.kit.slice import Page
from office.kit.written import id_in
from office.letters import scans
from office.letters.identity import PURPOSE, key_of
from office.letters.reception import visiting
from office.letters.reception.paths import VISITS
from office.letters.reception.rules import Consent
from office.letters.reception.tables import recordings
from office.letters.rights import KEEP, READ

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change
    from office.letters.identity import Shown


def listed(connection: Connection, ask: Ask, visit: RowMapping, who: Shown) -> dict[str, object]:
    key = None if who.protected else key_of(ask.site.doors.settings)
    unfinished, jobs = on_the_way(ask, f"{VISITS}/{visit['id']}/recordings")
    kept = scans.scans_of(connection, visit["id"], key, OF_VISITS)
    return {"kept": kept, "unfinished": unfinished, "jobs": jobs}


def _asked(connection: Connection, ask: Ask, action: Policy) -> RowMapping:
    return require(actor_of(ask), action, visiting.read(connection, id_in(ask.path["id"])))


def _consenting(ask: Ask) -> int:
    with ask.site.office.connect() as connection:
        visit = _asked(connection, ask, KEEP)
    if visit["consent"] != Consent.GIVEN:
        raise Refused("reception.consent_needed")
    return int(visit["id"])


def _add(ask: Ask) -> Response:
    _consenting(ask)
    return scans.add(ask, OF_VISITS)


def _start(ask: Ask) -> Response:
    """Take a long recording in sealed parts. The upload and its job never learn the file's name."""
    name = scans.sealed_name(key_of(ask.site.doors.settings), safe_name(ask.form.get("name", "")))
    args = {"visit": _consenting(ask), "name": name.hex(), SEALED: PURPOSE}
    nameless = ask.form | {"name": text(ask.here.language, "reception.recording")}
    return start_upload(structs.replace(ask, form=nameless), RECEIVE, args)


def _keep(c: Change, file: Received) -> Outcome:
    visit, name = file.args["visit"], bytes.fromhex(file.args["name"])
    scans.enter(c, OF_VISITS, visit, file=file.digest, name=name, type=file.type, size=file.size)
    return Outcome("files.attached", link=f"{VISITS}/{visit}")


RECEIVE = upload_job("reception.recording", _keep)
OF_VISITS = scans.Holder(recordings, "visit", VISITS, _asked)
_ONE = partial(scans.one, holder=OF_VISITS)
PAGES = (
    Page(f"{VISITS}/{{id}}/recordings", KEEP.allowed, post=_start),
    Page(f"{VISITS}/{{id}}/scans", KEEP.allowed, post=_add, file=True),
    Page(f"{VISITS}/{{id}}/scans/{{scan}}", READ.allowed, _ONE, _ONE),
)
