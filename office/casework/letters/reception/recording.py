"""Uploads and lists the recordings of visitors who were received online.

They are stored as a letter's scans are: both content and file name are encrypted ("sealed").
"""

from functools import partial

from msgspec import structs
from sqlalchemy import Connection
from starlette.responses import Response

from hub.catalogue import text
from hub.errors import UserError
from hub.web.download import safe_name
from hub.web.requests import PageRequest
from office.casework.letters import scans
from office.casework.letters.identity import PURPOSE, WriterView, key_of
from office.casework.letters.permissions import KEEP, READ
from office.casework.letters.reception import operations
from office.casework.letters.reception.paths import VISITS
from office.casework.letters.reception.rules import Consent
from office.casework.letters.reception.tables import Visit, recordings
from office.kit.changes import Change
from office.kit.files.attachments import pending_uploads
from office.kit.files.encryption import SEALED
from office.kit.files.upload_jobs import ReceivedFile, upload_job
from office.kit.files.uploads import start_upload
from office.kit.formats import parse_id
from office.kit.jobs import Outcome
from office.kit.rights import Policy, actor_of, require
from office.kit.slice import Page


def listed(request: PageRequest, visit: Visit, visitor: WriterView) -> dict[str, object]:
    key = None if visitor.protected else key_of(request.site.auth.settings)
    unfinished, jobs = pending_uploads(request, f"{VISITS}/{visit.id}/recordings")
    kept = scans.scans_of(request.db, visit.id, key, OF_VISITS)
    return {"kept": kept, "unfinished": unfinished, "jobs": jobs}


def _get_visit(connection: Connection, request: PageRequest, action: Policy) -> Visit:
    return require(
        actor_of(request), action, operations.get_visit(connection, parse_id(request.path["id"]))
    )


def _require_consent(request: PageRequest) -> int:
    """Return the id of the visit in the URL. Refuse unless the visitor agreed to a recording."""
    visit = _get_visit(request.db, request, KEEP)
    if visit.consent != Consent.GIVEN:
        raise UserError("reception.consent_needed")
    return visit.id


def _add(request: PageRequest) -> Response:
    _require_consent(request)
    return scans.add(request, OF_VISITS)


def _start(request: PageRequest) -> Response:
    """Start the upload of a long recording, which arrives in parts that are stored encrypted.

    The file's name may name the visitor, so the upload and its job get it only encrypted.
    """
    name = scans.sealed_name(
        key_of(request.site.auth.settings), safe_name(request.form.get("name", ""))
    )
    args = {"visit": _require_consent(request), "name": name.hex(), SEALED: PURPOSE}
    nameless = request.form | {"name": text(request.user.language, "reception.recording")}
    return start_upload(structs.replace(request, form=nameless), RECEIVE, args)


def _keep(tx: Change, file: ReceivedFile) -> Outcome:
    visit, name = file.args["visit"], bytes.fromhex(file.args["name"])
    scans.enter(tx, OF_VISITS, visit, file=file.digest, name=name, type=file.type, size=file.size)
    return Outcome("files.attached", link=f"{VISITS}/{visit}")


RECEIVE = upload_job("reception.recording", _keep)
OF_VISITS = scans.ScanOwner(recordings, "visit", VISITS, _get_visit)
_SEND_OR_REMOVE = partial(scans.send_or_remove, owner=OF_VISITS)
PAGES = (
    Page(f"{VISITS}/{{id}}/recordings", KEEP.allowed, post=_start),
    Page(f"{VISITS}/{{id}}/scans", KEEP.allowed, post=_add, file=True),
    Page(f"{VISITS}/{{id}}/scans/{{scan}}", READ.allowed, _SEND_OR_REMOVE, _SEND_OR_REMOVE),
)
