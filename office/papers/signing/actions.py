"""The page that signs or issues one paper, or all that wait, with one password."""

from functools import partial

from starlette.responses import Response

from hub.clock import localtime
from hub.errors import UserError
from hub.web.rendering import may_see
from hub.web.requests import PageRequest
from office.kit.changes import change
from office.kit.formats import parse_id
from office.kit.processes import apart
from office.papers.outgoing.numbers import save_starts, unused_series
from office.papers.outgoing.series import next_number
from office.papers.outgoing.tables import outgoing
from office.papers.signing.access import json_refusal, json_step, page_with_token, signing_of
from office.papers.signing.child_tasks import Occasion
from office.papers.signing.connections import recording_use
from office.papers.signing.keys.port import Key
from office.papers.signing.keys.remote import RemoteKey
from office.papers.signing.mobile.operations import phone_way, start_batch
from office.papers.signing.mobile.views import phone_status
from office.papers.signing.papers import (
    PATH,
    SignablePaper,
    awaiting_signature,
    edition_of,
    holder_of,
    paper_of,
    papers,
)
from office.papers.signing.plugin import whole_file
from office.papers.signing.plugin.views import require_plugin
from office.papers.signing.recorded import authorized_certificate
from office.papers.signing.token import exchange

ISSUE = f"{PATH}/issue"
AT_ONCE = 60
KEY_BYTES = 256 * 1024


def show_form(request: PageRequest, error: UserError | None = None, done: int = 0) -> Response:
    """Show the papers that would be signed, and ask for the key.

    After a refusal, `done` is how many were signed before it.
    """
    waiting = _waiting(request)
    if not waiting:
        if error:
            raise error
        return request.redirect(PATH)
    holders = [holder_of(request, paper) for paper in waiting]
    settings = request.site.auth.settings
    by_phone = may_see(request.site, request.user, f"{PATH}/phone")
    phone = phone_way(request, waiting[0]) if by_phone else {}
    offered = {
        "trial": all(holder.trial for holder in holders),
        "plugin": settings.signing_plugin,
        "plugin_file": settings.signing_plugin,
        "token": settings.signing_token_port,
        "phone": phone,
        "remote": settings.signing_remote_url,
        "file": True,
    }
    ways = [way for way, is_offered in offered.items() if is_offered]
    usual = "phone" if phone.get("account") and not offered["trial"] else ways[0]
    values = {"ways": ways, "way": request.form.get("way", usual), "holder": holders[0]}
    values |= {"waiting": waiting, "numbers": _numbers(request, waiting), "done": done}
    values |= {"phone": phone, "phone_status": phone_status(request)}
    values["ticked"] = {paper.row.id for paper in waiting if _is_ticked(request, paper)}
    values["user"] = request.form.get("user", "").strip()
    series = (paper.row.series for paper in waiting if paper.may_issue)
    values |= {"unused": unused_series(request, series), "sent": request.form}
    return page_with_token(
        request, "ask", issuing=request.user.path == ISSUE, refusal=error, **values
    )


def sign_chosen(request: PageRequest) -> Response:
    """Sign the ticked papers in the chosen way. Each paper is done wholly or not at all."""
    try:
        _save_starts(request)
    except UserError as error:
        by_script = request.form.get("way") in ("token", "plugin", "plugin_file")
        return json_refusal(request, error) if by_script else show_form(request, error)
    if request.form.get("way") == "plugin_file":
        require_plugin(request)
        begin = partial(
            whole_file.begin, request, _ticked_editions(request)[0], _next_path(request)
        )
        return json_step(request, begin)
    if request.form.get("way") in ("token", "plugin"):
        return exchange.begin(request, _ticked_editions(request), _next_path(request))
    done, signing = 0, signing_of(request)
    try:
        if request.form.get("way") == "phone":
            return request.redirect(start_batch(request, _ticked_editions(request)))
        shown = [edition_of(request, *entry) for entry in _ticked_editions(request)]
        occasions = [
            Occasion(holder_of(request, entry), request.now, signing.settings) for entry in shown
        ]
        remote = request.form.get("way") == "remote"
        with recording_use(signing.office, occasions[0], remote=remote):
            key = _open_key(request, occasions[0], sum(entry.signatures for entry in shown))
            presented = authorized_certificate(request, shown[0], key, occasions[0])
            for paper, occasion in zip(shown, occasions, strict=True):
                signing.sign(paper.row.id, paper.pdf, key, occasion, presented)
                done += 1
    except UserError as error:
        return show_form(request, error, done)
    return request.redirect(_next_path(request))


def _save_starts(request: PageRequest) -> None:
    if any(name.startswith("last-") and value for name, value in request.form.items()):
        series = {paper.row.series for paper in _waiting(request) if paper.may_issue}
        with change(request.site.office, request.acting_user, request.now) as tx:
            save_starts(tx, request, series)


def _waiting(request: PageRequest) -> list[SignablePaper]:
    """Return the papers that the user may sign, or on the issuing page may issue."""
    only, issuing = request.query.get("paper"), request.user.path == ISSUE
    found = [paper_of(request, only)] if only else awaiting_signature(request)
    ready = [paper for paper in found if (paper.may_issue if issuing else paper.may_sign)]
    # One key makes one seal, so another body's papers wait for the next round.
    return [paper for paper in ready if not issuing or paper.seal == ready[0].seal][:AT_ONCE]


def _is_ticked(request: PageRequest, paper: SignablePaper) -> bool:
    """Return whether a paper is ticked in the list.

    A second try keeps the signer's choice, because a signature cannot be taken back.
    """
    if request.form:
        return f"{paper.row.id}:{paper.row.pdf}" in request.form_lists.get("paper", ())
    chosen = request.query.get("chosen")
    return not chosen or str(paper.row.id) in chosen.split(",")


def _ticked_editions(request: PageRequest) -> list[tuple[str, str]]:
    """Return the ids of the ticked papers, each with the digest of the PDF that was shown."""
    pairs = dict(value.partition(":")[::2] for value in request.form_lists.get("paper", ()))
    if not pairs:
        raise UserError("signing.none_chosen")
    return list(pairs.items())


def _next_path(request: PageRequest) -> str:
    """Return where to go when done: the paper's page if there is only one, or else the list."""
    shown = _ticked_editions(request)
    found = papers(request, outgoing.c.id == parse_id(shown[0][0])) if len(shown) == 1 else []
    hidden = request.user.hidden_meetings()  # the clerk sees such a paper only until it is sealed
    return next((paper.path for paper in found if paper.row.session not in hidden), PATH)


def _numbers(request: PageRequest, waiting: list[SignablePaper]) -> dict[str, str]:
    """Return the first free number of each series in which a paper waits."""
    unnumbered = (paper for paper in waiting if paper.may_issue and not paper.row.number)
    series = dict.fromkeys(paper.row.series for paper in unnumbered)
    day = localtime(request.now).date()
    return {entry: next_number(request.db, entry, day).notation for entry in series}


def _open_key(request: PageRequest, occasion: Occasion, signatures: int) -> Key:
    from office.papers.signing.keys.file import FileKey, trial_key  # loads cryptography

    way, url = request.form.get("way"), occasion.settings.signing_remote_url
    if way == "trial":  # refused later, as any test certificate, unless the session is made up
        return apart(FileKey, trial_key, occasion.holder.name)
    if not occasion.settings.private:
        raise UserError("signing.needs_https")
    if way == "remote" and url:
        user, pin, otp = (request.form.get(name, "").strip() for name in ("user", "pin", "otp"))
        password = request.form.get("remote_password", "")
        key = RemoteKey(url=url, user=user, password=password, pin=pin, otp=otp)
        return apart(RemoteKey, key.opened, occasion.holder, signatures)
    if request.upload is None or not 0 < len(request.upload.content) <= KEY_BYTES:
        raise UserError("signing.no_key_file")
    return FileKey(request.upload.content, request.form.get("password", ""))
