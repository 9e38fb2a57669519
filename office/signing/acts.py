"""Asks first, then signs or issues one paper or all that wait, with one password."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.clock import hall_time
from hub.meeting.base import Refused
from office.kit.apart import apart
from office.outgoing.series import next_number
from office.signing.keys.file import FileKey, trial_key
from office.signing.keys.remote import RemoteKey
from office.signing.papers import PATH, edition_of, holder_of, on_their_way, paper_of
from office.signing.recorded import admitted
from office.signing.signing import Occasion
from office.signing.token import exchange
from office.signing.visiting import page_with_token, signing_of

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.signing.keys.port import Key
    from office.signing.papers import Paper

ISSUE = f"{PATH}/issue"
AT_ONCE = 60
KEY_BYTES = 256 * 1024


def question(ask: Ask, refusal: Refused | None = None, done: int = 0) -> Response:
    """Show what would be signed, and ask for the key."""
    waiting = _waiting(ask)
    if not waiting:
        if refusal:
            raise refusal
        return ask.go(PATH)
    holders, settings = [holder_of(ask, paper) for paper in waiting], ask.site.doors.settings
    offered = {
        "trial": all(holder.trial for holder in holders),
        "token": settings.signing_token_port,
        "remote": settings.signing_remote_url,
        "file": True,
    }
    ways = [way for way, there in offered.items() if there]
    values = {"ways": ways, "way": ask.form.get("way", ways[0]), "holder": holders[0]}
    values |= {"waiting": waiting, "numbers": _numbers(ask, waiting), "done": done}
    values["user"] = ask.form.get("user", "").strip()
    return page_with_token(ask, "ask", issuing=ask.here.path == ISSUE, refusal=refusal, **values)


def answer(ask: Ask) -> Response:
    """Sign what the question showed. Each paper is done wholly or not at all."""
    if ask.form.get("way") == "token":
        return exchange.begin(ask, _shown(ask), _afterwards(ask))
    done, signing = 0, signing_of(ask)
    try:
        shown = [edition_of(ask, *one) for one in _shown(ask)]
        occasions = [Occasion(holder_of(ask, one), ask.now, signing.settings) for one in shown]
        key = _key(ask, occasions[0], sum(one.signatures for one in shown))
        presented = admitted(ask, shown[0], key, occasions[0])
        for paper, occasion in zip(shown, occasions, strict=True):
            signing.sign(paper.row.id, paper.row.pdf, key, occasion, presented)
            done += 1
    except Refused as refusal:
        return question(ask, refusal, done)
    return ask.go(_afterwards(ask))


def _waiting(ask: Ask) -> list[Paper]:
    only, issuing = ask.query.get("paper"), ask.here.path == ISSUE
    found = [paper_of(ask, only)] if only else on_their_way(ask)
    return [one for one in found if (one.may_issue if issuing else one.may_sign)][:AT_ONCE]


def _shown(ask: Ask) -> list[tuple[str, str]]:
    """Return the papers of the form, each with the digest of the edition that it showed."""
    pairs = dict(one.partition(":")[::2] for one in ask.ticked.get("paper", ()))
    if not pairs:
        raise Refused("signing.none_chosen")
    return list(pairs.items())


def _afterwards(ask: Ask) -> str:
    shown = _shown(ask)
    return paper_of(ask, shown[0][0]).path if len(shown) == 1 else PATH


def _numbers(ask: Ask, waiting: list[Paper]) -> dict[str, str]:
    """Return the first free number of each series in which a paper waits."""
    series = dict.fromkeys(one.row.series for one in waiting if one.may_issue)
    with ask.site.office.connect() as connection:
        day = hall_time(ask.now).date()
        return {one: next_number(connection, one, day).notation for one in series}


def _key(ask: Ask, occasion: Occasion, signatures: int) -> Key:
    way, url = ask.form.get("way"), occasion.settings.signing_remote_url
    if way == "trial":  # refused later, as any test certificate, unless the session is made up
        return apart(FileKey, trial_key, occasion.holder.name)
    if not occasion.settings.private:
        raise Refused("signing.needs_https")
    if way == "remote" and url:
        user, pin, otp = (ask.form.get(name, "").strip() for name in ("user", "pin", "otp"))
        password = ask.form.get("remote_password", "")
        key = RemoteKey(url=url, user=user, password=password, pin=pin, otp=otp)
        return apart(RemoteKey, key.opened, occasion.holder, signatures)
    if ask.upload is None or not 0 < len(ask.upload.content) <= KEY_BYTES:
        raise Refused("signing.no_key_file")
    return FileKey(ask.upload.content, ask.form.get("password", ""))
