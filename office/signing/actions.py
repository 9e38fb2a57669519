"""Asks first, then signs or issues one paper or all that wait, with one password."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from hub.clock import localtime
from hub.errors import UserError
from hub.web.rendering import may_see
from office.kit.changes import change
from office.kit.formats import parse_id
from office.kit.processes import apart
from office.outgoing.numbers import save_starts, unused_series
from office.outgoing.series import next_number
from office.outgoing.tables import outgoing
from office.signing.access import json_refusal, json_step, page_with_token, signing_of
from office.signing.child_tasks import Occasion
from office.signing.connections import recording_use
from office.signing.keys.remote import RemoteKey
from office.signing.mobile.operations import phone_way, start_batch
from office.signing.mobile.views import phone_status
from office.signing.papers import PATH, edition_of, holder_of, on_their_way, paper_of, papers
from office.signing.plugin import whole_file
from office.signing.plugin.views import require_plugin
from office.signing.recorded import authorized_certificate
from office.signing.token import exchange

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.signing.keys.port import Key
    from office.signing.papers import Paper

ISSUE = f"{PATH}/issue"
AT_ONCE = 60
KEY_BYTES = 256 * 1024


def question(request: PageRequest, error: UserError | None = None, done: int = 0) -> Response:
    """Show what would be signed, and ask for the key."""
    waiting = _waiting(request)
    if not waiting:
        if error:
            raise error
        return request.redirect(PATH)
    holders, settings = (
        [holder_of(request, paper) for paper in waiting],
        request.site.auth.settings,
    )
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
    ways = [way for way, there in offered.items() if there]
    usual = "phone" if phone.get("account") and not offered["trial"] else ways[0]
    values = {"ways": ways, "way": request.form.get("way", usual), "holder": holders[0]}
    values |= {"waiting": waiting, "numbers": _numbers(request, waiting), "done": done}
    values |= {"phone": phone, "phone_status": phone_status(request)}
    values["ticked"] = {paper.row.id for paper in waiting if _is_ticked(request, paper)}
    values["user"] = request.form.get("user", "").strip()
    with request.site.office.connect() as connection:
        series = (paper.row.series for paper in waiting if paper.may_issue)
        values |= {"unused": unused_series(connection, request, series), "sent": request.form}
    return page_with_token(
        request, "ask", issuing=request.user.path == ISSUE, refusal=error, **values
    )


def answer(request: PageRequest) -> Response:
    """Sign what the question showed. Each paper is done wholly or not at all."""
    try:
        _save_starts(request)
    except UserError as error:
        by_script = request.form.get("way") in ("token", "plugin", "plugin_file")
        return json_refusal(request, error) if by_script else question(request, error)
    if request.form.get("way") == "plugin_file":
        require_plugin(request)
        begin = partial(whole_file.begin, request, _shown(request)[0], _afterwards(request))
        return json_step(request, begin)
    if request.form.get("way") in ("token", "plugin"):
        return exchange.begin(request, _shown(request), _afterwards(request))
    done, signing = 0, signing_of(request)
    try:
        if request.form.get("way") == "phone":
            return request.redirect(start_batch(request, _shown(request)))
        shown = [edition_of(request, *entry) for entry in _shown(request)]
        occasions = [
            Occasion(holder_of(request, entry), request.now, signing.settings) for entry in shown
        ]
        remote = request.form.get("way") == "remote"
        with recording_use(signing.office, occasions[0], remote=remote):
            key = _key(request, occasions[0], sum(entry.signatures for entry in shown))
            presented = authorized_certificate(request, shown[0], key, occasions[0])
            for paper, occasion in zip(shown, occasions, strict=True):
                signing.sign(paper.row.id, paper.row.pdf, key, occasion, presented)
                done += 1
    except UserError as error:
        return question(request, error, done)
    return request.redirect(_afterwards(request))


def _save_starts(request: PageRequest) -> None:
    if any(name.startswith("last-") and value for name, value in request.form.items()):
        series = {paper.row.series for paper in _waiting(request) if paper.may_issue}
        with change(request.site.office, request.acting_user, request.now) as tx:
            save_starts(tx, request, series)


def _waiting(request: PageRequest) -> list[Paper]:
    only, issuing = request.query.get("paper"), request.user.path == ISSUE
    found = [paper_of(request, only)] if only else on_their_way(request)
    ready = [paper for paper in found if (paper.may_issue if issuing else paper.may_sign)]
    # One key makes one seal, so another body's papers wait for the next round.
    return [paper for paper in ready if not issuing or paper.seal == ready[0].seal][:AT_ONCE]


def _is_ticked(request: PageRequest, paper: Paper) -> bool:
    """A second try keeps the signer's choice, because a signature cannot be taken back."""
    if request.form:
        return f"{paper.row.id}:{paper.row.pdf}" in request.form_lists.get("paper", ())
    chosen = request.query.get("chosen")
    return not chosen or str(paper.row.id) in chosen.split(",")


def _shown(request: PageRequest) -> list[tuple[str, str]]:
    """Return the papers of the form, each with the digest of the edition that it showed."""
    pairs = dict(value.partition(":")[::2] for value in request.form_lists.get("paper", ()))
    if not pairs:
        raise UserError("signing.none_chosen")
    return list(pairs.items())


def _afterwards(request: PageRequest) -> str:
    shown = _shown(request)
    found = papers(request, outgoing.c.id == parse_id(shown[0][0])) if len(shown) == 1 else []
    hidden = request.user.hidden_meetings()  # the clerk sees such a paper only until it is sealed
    return next((paper.path for paper in found if paper.row.session not in hidden), PATH)


def _numbers(request: PageRequest, waiting: list[Paper]) -> dict[str, str]:
    """Return the first free number of each series in which a paper waits."""
    unnumbered = (paper for paper in waiting if paper.may_issue and not paper.row.number)
    series = dict.fromkeys(paper.row.series for paper in unnumbered)
    with request.site.office.connect() as connection:
        day = localtime(request.now).date()
        return {entry: next_number(connection, entry, day).notation for entry in series}


def _key(request: PageRequest, occasion: Occasion, signatures: int) -> Key:
    from office.signing.keys.file import FileKey, trial_key  # loads cryptography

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
