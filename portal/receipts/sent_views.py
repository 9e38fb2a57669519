"""The list of what this phone has sent.

The phone remembers each thing in a cookie. Confidential ones, such as a report that became a
complaint (a letter), are left out unless the sender chose to list the submission.
"""

from msgspec import Struct
from msgspec.structs import replace
from starlette.responses import JSONResponse, Response

from office.casework.feedback import identity
from office.casework.feedback import store as cases
from office.casework.feedback.links import find_key_holder, key_in
from office.casework.feedback.public import ViewerKind, public_head
from office.casework.feedback.rules import code_in, format_code
from office.kit.text import format_timestamp, gist
from office.public.citizen_inbox import receipts
from office.public.citizen_inbox.queries import is_protected
from office.public.citizen_inbox.status import status_of_moved_case
from office.public.citizen_inbox.trail import follow_case
from office.public.submissions import data_requests, store, targets
from office.public.submissions.codes import current_code, submission_in
from office.public.submissions.data_requests import DataRequest, Kind
from office.public.submissions.tracks import tracks
from office.text.privacy.reissues import reissue_times
from portal.council.layout import render_page
from portal.kit.modules import link_on
from portal.kit.requests import PortalRequest
from portal.receipts import cookies
from portal.receipts.cookies import Remembered

VIEWS_AN_HOUR = 600  # from one address; each checks codes
MAX_LISTED = 100


class Entry(Struct, frozen=True, kw_only=True):
    remembered: Remembered
    at: int
    title: str
    code: str
    state: str
    latest: dict[Kind, DataRequest]  # its requests about personal data

    @property
    def sent_at(self) -> str:
        return format_timestamp(self.at)


def page(request: PortalRequest) -> Response:
    """Show the list, and add cookies for forms that arrived without their receipt."""
    request.limit("sent", VIEWS_AN_HOUR)
    arrived = _arrived(request)
    known = {item.cookie: item for item in (*arrived.values(), *cookies.remembered(request))}
    entries = _entries(request, list(known.values()))
    response = _render(request, entries)
    for key, item in arrived.items():
        cookies.forget_pending(response, key)
        if any(entry.remembered == item for entry in entries):
            cookies.remember_submission(request, response, int(item.number), item.secret)
    return response


def _arrived(request: PortalRequest) -> dict[str, Remembered]:
    """Return, by key, the forms that arrived although this phone never got their receipt."""
    found = {}
    for key in cookies.pending_keys(request)[-MAX_LISTED:]:
        id = store.find_by_key(request.db, key)
        # A lost phone must not learn the code that has replaced its own.
        if id and not reissue_times(request.db, targets.name_of(targets.SUBMISSION, id)):
            code = current_code(request.db, request.settings, id)
            name = cookies.name_of(cookies.SUBMISSION, id)
            found[key] = Remembered(name, cookies.SUBMISSION, str(id), code, chosen=False)
    return found


def change_list(request: PortalRequest) -> Response:
    request.limit("sent", VIEWS_AN_HOUR)
    if "reports" in request.form:
        return _add_reports(request)
    if "listed" in request.form:
        return _confidential_reports(request)
    response = request.redirect(cookies.PATH)
    for item in cookies.remembered(request):
        if request.form.get("forget") in ("all", item.cookie):
            cookies.forget(response, item.cookie)
    if request.form.get("forget") == "all":
        for key in cookies.pending_keys(request):
            cookies.forget_pending(response, key)
    typed = request.form.get("remember", "")[:500]
    if typed and (submission := submission_in(request.db, request.settings, typed)):
        code = current_code(request.db, request.settings, submission)
        cookies.remember_submission(request, response, submission, code, chosen=True)
    return response


def _add_reports(request: PortalRequest) -> Response:
    """Add cookies for the reports that `/feedback` keeps in the browser, and show the list.

    The form's `reports` has them as `code:key`. Only those with a valid key are added.
    """
    pairs = (pair.partition(":") for pair in request.form["reports"].split()[:MAX_LISTED])
    offered = {cookies.name_of(cookies.REPORT, code): key_in(key) for code, _, key in pairs}
    entries = _entries(
        request, cookies.remembered(replace(request, cookies=request.cookies | offered))
    )
    response = _render(request, entries)
    for item in (entry.remembered for entry in entries if entry.remembered.cookie in offered):
        cookies.remember_report(request, response, item.number, item.secret)
    return response


def _confidential_reports(request: PortalRequest) -> Response:
    """Tell `/feedback` which of its reports, sent as `code:key`, its own list must leave out."""
    pairs = (pair.partition(":") for pair in request.form["listed"].split()[:MAX_LISTED])
    seal, codes = identity.key_of(request.settings), []
    for code, _, key in pairs:
        case = cases.find_by_code(request.db, code_in(code))
        is_own = case and find_key_holder(request.db, seal, case.id, key)
        if case and is_own and follow_case(request.db, case.id).letters:
            codes.append(case.code)
    return JSONResponse(codes)


def _render(request: PortalRequest, entries: list[Entry]) -> Response:
    return render_page(request, "receipts/sent.html", entries=entries)


def _entries(request: PortalRequest, remembered: list[Remembered]) -> list[Entry]:
    """Return the entries for what the phone remembers, the latest first.

    Browsers send their oldest cookies first.
    """
    entries = [
        (_report if item.kind == cookies.REPORT else _submission)(request, item)
        for item in remembered[-MAX_LISTED:]
    ]
    return sorted(filter(None, entries), key=lambda entry: entry.at)[::-1]


def _submission(request: PortalRequest, item: Remembered) -> Entry | None:
    """Return a remembered submission's entry, or None if it is unknown or must not be listed.

    A clerk may have moved it to a confidential track since the phone remembered it.
    """
    submission = store.get(request.db, submission_in(request.db, request.settings, item.secret))
    track = tracks().get(submission.track) if submission else None
    if submission is None or track is None:
        return None
    if not item.chosen and (track.confidential or is_protected(request.db, submission.id)):
        return None
    status = receipts.status_of(
        request.db, request.settings, submission, request.language, request.now
    )
    return Entry(
        remembered=item,
        at=submission.at,
        title=": ".join(filter(None, (request.t(f"{track.words}_title"), gist(status.subject)))),
        code=current_code(request.db, request.settings, submission.id),
        state=status.headline,
        latest=data_requests.latest_by_kind(
            request.db, targets.name_of(targets.SUBMISSION, submission.id)
        ),
    )


def _report(request: PortalRequest, item: Remembered) -> Entry | None:
    """Return a remembered report's entry, or None if its key is wrong or it became a letter."""
    stored = cases.find_by_code(request.db, item.number) if link_on("/feedback") else None
    if stored is None:
        return None
    reporter = find_key_holder(
        request.db, identity.key_of(request.settings), stored.id, item.secret
    )
    if reporter is None or follow_case(request.db, stored.id).letters:
        return None
    viewer = ViewerKind.REPORTER if reporter.decides else ViewerKind.PUBLIC
    reader = receipts.reader_of_report(request.db, request.settings, reporter)
    case = receipts.checked_case(reader, public_head(stored, request.today, viewer))
    what = case.title or request.t(f"feedback.kind_{case.kind}")
    moved = status_of_moved_case(
        request.db, stored.id, request.language, request.now, for_reporter=False
    )
    return Entry(
        remembered=item,
        at=reporter.at,
        title=f"{request.t('submissions.report_title')}: {what}",
        code=format_code(case.code),
        state=moved.headline if moved else request.t(f"feedback.mark_{case.mark}"),
        latest=data_requests.latest_by_kind(
            request.db, targets.name_of(targets.REPORTER, reporter.id)
        ),
    )
