"""Signing with a token: the hub prepares, the browser carries a digest to the agent and back."""

from __future__ import annotations

from base64 import b64decode, b64encode
from hashlib import sha256
from typing import TYPE_CHECKING

from msgspec import Struct, structs
from starlette.responses import JSONResponse

from hub.meeting.base import Refused
from hub.web.rendering import reason
from office.kit.apart import apart
from office.kit.uploads import Uploads
from office.signing.papers import PATH, edition_of, holder_of
from office.signing.recorded import admitted
from office.signing.signing import Occasion, Prepared, first_half, second_half
from office.signing.stamps import Presented
from office.signing.visiting import signing_of
from office.signing.work import Task

if TYPE_CHECKING:
    from collections.abc import Callable

    from starlette.responses import Response

    from hub.web.asking import Ask

Answer = dict[str, object]


class Errand(Struct, frozen=True):
    """The papers still to be signed, the first of them just now. Nothing in it is secret."""

    papers: list[tuple[str, str]]
    chain: tuple[bytes, ...]
    afterwards: str
    presented: Presented | None = None


class Pending(Struct, frozen=True):
    """One signature that the token is asked for; `appended` has those before it on this paper."""

    errand: Errand
    task: Task
    step: int
    appended: bytes
    half: Prepared


PENDING = Uploads("signing", Pending)


def begin(ask: Ask, papers: list[tuple[str, str]], afterwards: str) -> Response:
    def first() -> Answer:
        chain = tuple(map(_decoded, ask.form.get("chain", "").split()))
        errand = Errand(papers, chain, afterwards)
        presented = admitted(ask, edition_of(ask, *papers[0]), chain, _occasion(ask, errand))
        return _next_paper(ask, structs.replace(errand, presented=presented))

    return _answered(ask, first)


def go_on(ask: Ask) -> Response:
    return _answered(ask, lambda: _take_signature(ask))


def _take_signature(ask: Ask) -> Answer:
    pending, signing = PENDING.find(ask).read, signing_of(ask)
    errand, task, signature = pending.errand, pending.task, _decoded(ask.form.get("signature", ""))
    PENDING.forget(ask)
    original, occasion = signing.read(task.pdf), _occasion(ask, errand)
    before = original + pending.appended
    pdf = apart(bytes, second_half, before, pending.half, signature, errand.chain, occasion)
    if pending.step + 1 < len(task.stamps):
        return _ask_for(ask, errand, task, pending.step + 1, pdf[len(original) :])
    if signing.commit(task, pdf, errand.presented):  # else again, with the next number
        errand = structs.replace(errand, papers=errand.papers[1:])
    return _next_paper(ask, errand)


def _next_paper(ask: Ask, errand: Errand) -> Answer:
    if not errand.papers:
        return {"done": errand.afterwards}
    row = edition_of(ask, *errand.papers[0]).row
    return _ask_for(ask, errand, signing_of(ask).task(row.id, row.pdf), 0, b"")


def _ask_for(ask: Ask, errand: Errand, task: Task, step: int, appended: bytes) -> Answer:
    occasion, pdf = _occasion(ask, errand), signing_of(ask).read(task.pdf) + appended
    half = apart(Prepared, first_half, pdf, task.stamps[step], errand.chain, occasion)
    name = PENDING.keep(ask, "", Pending(errand, task, step, appended, half))
    digest = b64encode(sha256(half.attributes).digest()).decode()
    return {"digest": digest, "to": f"{PATH}/token/{name}", "left": len(errand.papers)}


def _occasion(ask: Ask, errand: Errand) -> Occasion:
    """The rights are checked anew at each step."""
    holder = holder_of(ask, edition_of(ask, *errand.papers[0]))
    return Occasion(holder, ask.now, ask.site.doors.settings)


def _decoded(typed: str) -> bytes:
    try:
        return b64decode(typed, validate=True)
    except ValueError:
        raise Refused("signing.certificate_unreadable") from None


def _answered(ask: Ask, step: Callable[[], Answer]) -> Response:
    try:
        return JSONResponse(step())
    except Refused as refusal:
        return JSONResponse({"refused": reason(ask.here.language, refusal)}, 400)
