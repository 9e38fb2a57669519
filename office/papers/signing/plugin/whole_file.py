"""Signing a whole file: the page begins, the plug-in downloads and uploads, the page finishes."""

import re
from functools import partial

from msgspec.structs import replace
from sqlalchemy import select
from starlette.concurrency import run_in_threadpool
from starlette.datastructures import UploadFile
from starlette.exceptions import HTTPException
from starlette.requests import Request
from starlette.responses import JSONResponse, Response

from hub.errors import UserError
from hub.meeting.sitting.names import fold
from hub.web.rendering import error_message
from hub.web.requests import MAX_FIELDS, PageRequest, Upload, build_request
from hub.web.users import user_of_session
from office.kit.connections import record_error, record_success
from office.kit.council.profile import call_with_profile
from office.kit.council.store import load_profile
from office.kit.files import viruses
from office.kit.files.content import send_file
from office.kit.processes import apart
from office.papers.outgoing.operations import State, check_signing
from office.papers.outgoing.series import Allotment
from office.papers.outgoing.tables import outgoing, signers
from office.papers.signing.access import ScriptAnswer, json_step, signing_of
from office.papers.signing.child_tasks import AddedSignatures, Occasion, added_signatures
from office.papers.signing.operations import SigningStep
from office.papers.signing.papers import PATH, SignablePaper, edition_of, holder_of
from office.papers.signing.plugin import transfers
from office.papers.signing.plugin.connection import NAME
from office.papers.signing.plugin.transfers import Transfer
from office.papers.signing.recorded import authorized_certificate

FILE_NAME = "van-ban.pdf"
DOWNLOAD = f"/signing-plugin/{{key}}/{FILE_NAME}"
UPLOAD = "/signing-plugin/{key}/upload"
FINISH = f"{PATH}/plugin/{{key}}"


def begin(request: PageRequest, shown: tuple[str, str], afterwards: str) -> ScriptAnswer:
    """Return what the page must tell the plug-in about one paper."""
    signing = signing_of(request)
    paper = edition_of(request, *shown)
    holder = holder_of(request, paper)
    check_signing(signing.office, signing.settings, paper.row.id)
    task = signing.task(paper.row.id, paper.pdf)
    stamps = tuple(replace(stamp, picture=b"") for stamp in task.stamps)  # it draws its own
    key = transfers.create(request, replace(task, stamps=stamps), holder)
    answer: ScriptAnswer = {
        "download": DOWNLOAD.format(key=key),
        "upload": UPLOAD.format(key=key),
        "to": FINISH.format(key=key),
        "afterwards": afterwards,
    }
    if task.allotment:
        answer["number"] = task.allotment.notation
        answer["date"] = f"{task.allotment.day}T12:00:00+07:00"  # the same day in UTC
    return answer


def download(request: PageRequest) -> Response:
    """Give the plug-in the PDF to sign, if the step is still the signer's."""
    transfer = transfers.find(request)
    _require_unchanged(_as_signer(request, transfer), transfer)
    return send_file(request, transfer.task.pdf, FILE_NAME)


async def upload(request: Request) -> Response:
    """Take the signed file. The plug-in expects status 200 even for a refusal."""
    page_request = build_request(request)
    language = page_request.user.language
    message = ""
    try:
        transfer = await run_in_threadpool(transfers.find, page_request)
        language = transfer.language
        pdf = await _uploaded_file(request)
        await run_in_threadpool(_receive, page_request, transfer, pdf)
    except UserError as error:
        message = error_message(language, error)
    name = "" if message else FILE_NAME
    return JSONResponse(
        {"Status": not message, "Message": message, "FileName": name, "FileServer": name}
    )


def finish(request: PageRequest) -> Response:
    """Tell the page what became of the paper, whatever the plug-in has told it."""
    return json_step(request, partial(_finish, request))


def matches(allotment: Allotment, number: str, day: str) -> bool:
    """Return whether the number and day in the plug-in's reply agree with the register.

    The comparison is lenient, because the plug-in's formats are not documented.
    """
    given = "".join(fold(number).split()).lstrip("0")
    wanted = "".join(fold(allotment.notation).split()).lstrip("0")
    if given not in ("", wanted, str(allotment.number)):
        return False
    parts = sorted(int(part) for part in re.findall("[0-9]{1,4}", day)[:3])
    is_date = len(parts) == 3 and parts[1] <= 31 and parts[2] >= 2000
    return not is_date or parts == sorted(allotment.day.timetuple()[:3])


async def _uploaded_file(request: Request) -> bytes:
    try:
        async with request.form(max_files=1, max_fields=MAX_FIELDS) as form:
            file = form.get("uploadfile")
            return await file.read() if isinstance(file, UploadFile) else b""
    except HTTPException, ValueError:  # a malformed body
        return b""


def _receive(request: PageRequest, transfer: Transfer, pdf: bytes) -> None:
    """Process an upload as its signer, and record a refusal for the page to show."""
    office = request.site.office
    try:
        call_with_profile(
            load_profile(office), _accept, _as_signer(request, transfer), transfer, pdf
        )
    except UserError as error:
        transfers.save(request, replace(transfer, refusal=(error.reason, error.values)))
        if error.reason.partition(".")[2].startswith("upload_"):
            record_error(office, NAME, request.now, error)
        raise
    record_success(office, NAME, request.now)


def _accept(request: PageRequest, transfer: Transfer, pdf: bytes) -> None:
    """Verify an upload. Store a person's signature, or hold a seal until `_issue` checks it."""
    signing = signing_of(request)
    viruses.scan_uploads(signing.settings, [Upload(FILE_NAME, pdf)])
    task = transfer.task
    original = signing.read(task.pdf)
    occasion = Occasion(transfer.holder, request.now, signing.settings)
    added = apart(AddedSignatures, added_signatures, original, pdf, task.stamps, occasion)
    try:
        paper = _require_unchanged(request, transfer)
        if task.allotment:
            transfers.save(request, replace(transfer, appended=added.appended, refusal=None))
        else:
            presented = authorized_certificate(request, paper, added.chain, occasion)
            signing.commit(task, original + added.appended, presented)
    except UserError:
        if not _is_done(request, task):  # a repeated upload succeeds and changes nothing
            raise


def _finish(request: PageRequest) -> ScriptAnswer:
    """Issue a paper whose seal is held, and return whether the step is signed."""
    transfer = transfers.find(request)
    if transfer.session != request.session.id:
        raise UserError("signing.plugin_expired")
    try:
        if transfer.refusal:
            raise UserError(transfer.refusal[0], **transfer.refusal[1])
        if transfer.appended and transfer.task.allotment:
            _issue(request, transfer, transfer.task.allotment)
    except UserError:
        if not _is_done(request, transfer.task):
            transfers.delete(request, transfer)
            raise
    if _is_done(request, transfer.task):
        return {"state": "signed"}
    transfers.delete(request, transfer)  # the page says that it is unsigned, so it must stay so
    return {"state": "unsigned"}


def _issue(request: PageRequest, transfer: Transfer, allotment: Allotment) -> None:
    """Issue the paper with the held signatures, if the plug-in used the allotted number.

    The clerk may have typed another one there, which only the plug-in's reply tells.
    """
    _require_unchanged(request, transfer)
    if not matches(allotment, request.form.get("number", ""), request.form.get("date", "")):
        raise UserError(
            "signing.plugin_other_number",
            number=allotment.notation,
            day=f"{allotment.day:%d/%m/%Y}",
        )
    signing = signing_of(request)
    if not signing.commit(transfer.task, signing.read(transfer.task.pdf) + transfer.appended):
        raise UserError("signing.plugin_number_taken", number=allotment.notation)


def _as_signer(request: PageRequest, transfer: Transfer) -> PageRequest:
    """Return the request as the transfer's signer. Refuse if they have signed out."""
    user = user_of_session(request.site, request.user, transfer.person, transfer.session)
    if user is None:
        raise UserError("signing.plugin_expired")
    return replace(request, user=user)


def _require_unchanged(request: PageRequest, transfer: Transfer) -> SignablePaper:
    """Return the paper if it is unchanged and the step is still the signer's."""
    paper = edition_of(request, str(transfer.task.paper), transfer.task.pdf)
    holder_of(request, paper)
    return paper


def _is_done(request: PageRequest, task: SigningStep) -> bool:
    if task.allotment:
        query = select(outgoing.c.id).filter_by(
            id=task.paper, state=State.ISSUED, notation=task.allotment.notation, by_hand=False
        )
    else:
        query = select(signers.c.signed_at).filter_by(
            outgoing=task.paper, field=task.stamps[0].field
        )
    return request.db.scalar(query) is not None
