"""Lets a code's holder open an answer's evidence, or say that the work is not done."""

from msgspec.structs import replace
from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.errors import UserError
from hub.web.download import file_response
from office.casework.feedback.intake import CITIZEN
from office.casework.feedback.links import key_in
from office.casework.feedback.photos.metadata import clean_photo
from office.casework.feedback.tables import Reporter, reporters
from office.casework.petitions import store as petitions
from office.casework.petitions.evaluation import voters
from office.casework.petitions.evaluation.places import places_of
from office.casework.petitions.rules import Confirmation
from office.kit.changes import change
from office.kit.database.records import fetch_one
from office.kit.files.content import read_stored_file
from office.kit.formats import parse_id
from office.kit.shortcuts import or_404
from office.public.citizen_inbox import receipts
from office.public.citizen_inbox.status import status_of_moved_case
from office.public.submissions import store, targets
from office.public.submissions.targets import RequestTarget
from office.public.submissions.tracks import Status
from office.sessions.documents.redaction.outbound import outbound_content
from portal.following.rendering import reporter_page
from portal.kit.requests import PortalRequest
from portal.receipts.rendering import status_page

REQUESTS_AN_HOUR = 120  # from one address


def act(request: PortalRequest) -> Response:
    """Send a file of an answer, or record that the work is not done.

    `code` is a receipt's code or a report's link. It allows only what its own page offers.
    """
    request.limit("answer", REQUESTS_AN_HOUR)
    typed = request.form.get("code", "")[:500]
    target = targets.find(request.db, request.settings, typed, in_person=False)
    if "file" in request.form:
        return _send_file(request, target)
    _say_not_done(request, target)
    if target.kind == targets.SUBMISSION:
        return status_page(replace(request, url="/look-up"), target.id)
    reporter = _reporter(request.db, target)
    return reporter_page(replace(request, url="/look-up"), reporter, key_in(typed))


def _send_file(request: PortalRequest, target: RequestTarget) -> Response:
    """Send the file that the form names, if the target's status page offers it."""
    steps = _status(request.db, request, target).steps
    offered = {file.digest: file for step in steps for file in step.files}
    file = or_404(offered.get(request.form["file"]))
    if file.is_photo:
        photo = clean_photo(read_stored_file(request.settings, file.digest))
        return file_response(photo, f"{file.title}.jpg", inline=True)
    content = outbound_content(request.office, request.settings, file.digest)
    return file_response(content, f"{file.title}.pdf", inline=True)


def _say_not_done(request: PortalRequest, target: RequestTarget) -> None:
    """Record that the voters of a place deny that a petition was carried out.

    No remark is taken, because it would be logged for good and read by the commune. Nothing happens
    unless the target's status page offers this for the petition.
    """
    with change(request.office, CITIZEN, request.now) as tx:
        offered = {
            entry.petition: entry for entry in _status(tx.connection, request, target).disputable
        }
        if chosen := offered.get(parse_id(request.form.get("not_done", ""))):
            petition = petitions.load_petition(tx.connection, chosen.petition)
            places = {
                place.id: place for place in places_of(tx.connection, petition, request.today)
            }
            verdict = {"word": Confirmation.NOT_DONE, "way": "receipt", "remark": ""}
            voters.record(tx, petition, places[chosen.place], request.today, **verdict)


def _status(connection: Connection, request: PortalRequest, target: RequestTarget) -> Status:
    """Return the status that a code's own page shows.

    For a case, that is the status of the matter it was turned into. Only its first reporter gets
    it.
    """
    language, now = request.language, request.now
    if target.kind == targets.SUBMISSION:
        submission = or_404(store.get(connection, target.id))
        return receipts.status_of(connection, request.settings, submission, language, now)
    reporter = _reporter(connection, target)
    if not reporter.decides:
        raise UserError("following.only_first")
    case = reporter.feedback
    status = or_404(status_of_moved_case(connection, case, language, now, for_reporter=True))
    reader = receipts.reader_of_report(connection, request.settings, reporter)
    return receipts.checked_status(reader, status)


def _reporter(connection: Connection, target: RequestTarget) -> Reporter:
    return fetch_one(connection, Reporter, select(reporters).filter_by(id=target.id))
