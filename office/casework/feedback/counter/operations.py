"""Turns a clerk's form into a case. Little is refused, because its slip may be printed already."""

import re

from msgspec import structs
from sqlalchemy import Connection, select

from hub.auth.keys import Key
from hub.auth.service import DAY
from hub.clock import localtime
from hub.errors import UserError
from hub.meeting.base import SECOND
from hub.web.requests import PageRequest
from hub.web.typed_text import within
from office.casework.feedback import dispatch, identity, store
from office.casework.feedback.counter import slips
from office.casework.feedback.counter.rules import kind_in, village_in
from office.casework.feedback.counter.tables import codes
from office.casework.feedback.deadlines import CaseDeadlines
from office.casework.feedback.intake import KINDS, Report, clean_input, receive
from office.casework.feedback.photos.storage import store_photo
from office.casework.feedback.rules import OPEN, Channel, code_in
from office.casework.feedback.tables import FeedbackCase, cases
from office.council.maps.queries import villages_of
from office.council.places.queries import gazetteer
from office.kit.changes import Change, change
from office.kit.formats import parse_id
from office.kit.forms.fields import normalize_phone
from office.kit.tabular.cells import tidy
from office.text.privacy.detection import flagged_kinds

LONGEST_LINE = 200
_SENDING = re.compile(r"[0-9a-f]{16,40}")


def form_line(request: PageRequest, name: str) -> str:
    return within(tidy(clean_input(request.form.get(name, ""))), LONGEST_LINE)


def receive_form(request: PageRequest) -> tuple[FeedbackCase, UserError | None]:
    """Store the submitted report. Return its case, and a warning for the clerk if there is one.

    Submitting the same form again gives the same case.
    """
    submission_key = request.form.get("key") or request.form.get("ask", "")
    settings = request.site.auth.settings
    if not _SENDING.fullmatch(submission_key):
        raise UserError("doors.form_expired")
    seal = identity.key_of(settings)
    photos, warning = _store_upload(request)
    with change(request.site.office, request.acting_user, request.now) as tx:
        earlier = tx.connection.scalar(select(codes.c.code).filter_by(sending=submission_key))
        code = earlier or _use_code(tx, request, seal, submission_key)
        if not (case := store.find_by_code(tx.connection, code)):
            report = structs.replace(
                _report_from_form(request, tx.connection), photos=photos, code=code
            )
            case = receive(tx, seal, structs.replace(report, key=slips.key_of(seal, code)))
            _date_back(tx, case, request.form.get("at", ""))
            _merge_into(tx, case.id, code_in(request.form.get("same", "")))
        case = store.get_case(tx.connection, case.id)
    code_differs = request.form.get("code", "") not in ("", code)
    return case, UserError("counter.other_code", code=code) if code_differs else warning


def _store_upload(request: PageRequest) -> tuple[tuple[str, ...], UserError | None]:
    """Store the uploaded photo, if any. Return its digest, or a warning if it was refused."""
    if not (request.upload and request.upload.name):
        return (), None
    settings = request.site.auth.settings
    try:
        digest = store_photo(request.site.office, settings, request.upload.content, request.now)
    except UserError:
        return (), UserError("counter.without_photo")
    return (digest,), None


def _use_code(tx: Change, request: PageRequest, seal: Key, submission_key: str) -> str:
    """Mark the slip's code as used and return it.

    If it is not reserved and unused, or the slip's number does not match, use a new code.
    """
    code = code_in(request.form.get("code", ""))
    free = tx.connection.scalar(select(codes.c.id).filter_by(code=code, sending=""))
    if not (free and slips.is_number(seal, code, request.form.get("number", ""))):
        code = slips.reserve(tx.connection, tx.by.actor, tx.now)
    tx.connection.execute(codes.update().filter_by(code=code).values(sending=submission_key))
    return code


def _report_from_form(request: PageRequest, connection: Connection) -> Report:
    """Build a report from the form, without its key, code and photo."""
    text, kind = request.form.get("said", "").strip(), request.form.get("kind", "")
    commune = gazetteer(connection).by_id.get(parse_id(request.form.get("commune", "")))
    if not text:
        raise UserError("counter.no_words")
    cue, typed_contact = kind_in(text), form_line(request, "phone")
    phone = normalize_phone(typed_contact)
    villages = villages_of(connection, commune.id) if commune else []
    village, landmark = (
        village_in(form_line(request, "village"), villages),
        form_line(request, "landmark"),
    )
    if village not in villages and flagged_kinds([village]):  # leaders read it before screening
        village, landmark = "", ", ".join(filter(None, (landmark, village)))
    return Report(
        key="",
        kind=kind if kind in KINDS else cue.meaning if cue else "other",
        channel=Channel.TELEPHONE if request.form.get("telephone") else Channel.COUNTER,
        commune=commune.id if commune else None,
        place=commune.title if commune else "",
        village=village,
        said=text,
        landmark=landmark,
        # "Through the head of the village" is sealed like a name.
        contact=identity.Contact(phone=phone, name="" if phone else typed_contact),
        consents=bool(request.form.get("consents")),
    )


def _date_back(tx: Change, case: FeedbackCase, printed_at: str) -> None:
    """Date a case back to when its slip was printed, given in a browser's milliseconds.

    It is never dated before its code was reserved.
    """
    if not re.fullmatch(r"[0-9]{13}", printed_at):
        return
    reserved_at = tx.connection.execute(select(codes.c.at).filter_by(code=case.code)).scalar_one()
    earliest = max(reserved_at, tx.now - slips.DAYS_WITHOUT_NETWORK * DAY)
    at = min(tx.now, max(earliest, int(printed_at) * SECOND // 1000))
    if (day := localtime(at).date()) != case.received_on:
        due = CaseDeadlines(tx.connection).due(day, case.kind, urgent=case.urgent).day
        store.amend(tx, case.id, received_at=at, received_on=day, first_due=due, due=due)


def _merge_into(tx: Change, case_id: int, code: str) -> None:
    """Merge the new case into the open public case with this code, if there is one."""
    query = select(cases.c.id).where(cases.c.code == code, cases.c.public, cases.c.state.in_(OPEN))
    if main := tx.connection.scalar(query):
        dispatch.merge(tx, case_id, main)
