"""Signing a digest, which the browser carries to the token's agent or the plug-in and back.

The hub answers each request with the next digest, and keeps the half-made signature until the
browser brings its value. `errand` is the queue of papers, each as its id and the digest of the PDF
that the signer saw.
"""

from base64 import b64encode
from hashlib import sha256

from msgspec import Struct, structs
from starlette.responses import Response

from hub.web.requests import PageRequest
from office.kit.connections import record_success
from office.kit.parsed_uploads import ParsedUploads
from office.kit.processes import apart
from office.papers.signing.access import ScriptAnswer, decode_base64, json_step, signing_of
from office.papers.signing.child_tasks import (
    Occasion,
    PreparedSignature,
    complete_signature,
    prepare_signature,
)
from office.papers.signing.connections import recording_use
from office.papers.signing.operations import SigningStep
from office.papers.signing.papers import PATH, edition_of, holder_of
from office.papers.signing.plugin.connection import PLUGIN
from office.papers.signing.recorded import authorized_certificate
from office.papers.signing.stamps import SigningCertificate


class SigningQueue(Struct, frozen=True):
    """The papers still to be signed with one token, the current one first. It holds no secret."""

    papers: list[tuple[str, str]]
    chain: tuple[bytes, ...]
    afterwards: str
    presented: SigningCertificate | None = None


class Pending(Struct, frozen=True):
    """One signature that the token is asked for; `appended` has those before it on this paper."""

    errand: SigningQueue
    task: SigningStep
    step: int
    appended: bytes
    half: PreparedSignature


PENDING = ParsedUploads("signing", Pending)


def begin(request: PageRequest, papers: list[tuple[str, str]], afterwards: str) -> Response:
    """Check the token's certificate, and answer with the first digest to sign."""

    def first() -> ScriptAnswer:
        chain = tuple(map(decode_base64, request.form.get("chain", "").split()))
        errand = SigningQueue(papers, chain, afterwards)
        presented = authorized_certificate(
            request, edition_of(request, *papers[0]), chain, _occasion(request, errand)
        )
        return _next_paper(request, structs.replace(errand, presented=presented))

    return json_step(request, first)


def continue_signing(request: PageRequest) -> Response:
    """Take the token's signature, and answer with the next digest or with where to go."""
    return json_step(request, lambda: _take_signature(request))


def _take_signature(request: PageRequest) -> ScriptAnswer:
    """Embed a signature, store the paper if it was its last, and prepare the next."""
    pending, signing = PENDING.find(request).read, signing_of(request)
    errand, task = pending.errand, pending.task
    signature = decode_base64(request.form.get("signature", ""))
    PENDING.delete(request)
    original, occasion = signing.read(task.pdf), _occasion(request, errand)
    before = original + pending.appended
    with recording_use(signing.office, occasion):
        pdf = apart(
            bytes, complete_signature, before, pending.half, signature, errand.chain, occasion
        )
    if pending.step + 1 < len(task.stamps):
        return _ask_for(request, errand, task, pending.step + 1, pdf[len(original) :])
    if signing.commit(task, pdf, errand.presented):  # else again, with the next number
        errand = structs.replace(errand, papers=errand.papers[1:])
    if request.form.get("way") == "plugin":
        record_success(signing.office, PLUGIN.name, request.now)
    return _next_paper(request, errand)


def _next_paper(request: PageRequest, errand: SigningQueue) -> ScriptAnswer:
    """Start on the first paper of the queue, or tell the page that all are done."""
    if not errand.papers:
        return {"done": errand.afterwards}
    paper = edition_of(request, *errand.papers[0])
    return _ask_for(request, errand, signing_of(request).task(paper.row.id, paper.pdf), 0, b"")


def _ask_for(
    request: PageRequest, errand: SigningQueue, task: SigningStep, step: int, appended: bytes
) -> ScriptAnswer:
    """Prepare one signature, store it as pending, and return the digest for the token."""
    occasion, pdf = _occasion(request, errand), signing_of(request).read(task.pdf) + appended
    half = apart(
        PreparedSignature, prepare_signature, pdf, task.stamps[step], errand.chain, occasion
    )
    name = PENDING.add(request, "", Pending(errand, task, step, appended, half))
    digest = b64encode(sha256(half.attributes).digest()).decode()
    return {"digest": digest, "to": f"{PATH}/token/{name}", "left": len(errand.papers)}


def _occasion(request: PageRequest, errand: SigningQueue) -> Occasion:
    """Return who signs the current paper. This checks the user's rights anew at each step."""
    holder = holder_of(request, edition_of(request, *errand.papers[0]))
    return Occasion(holder, request.now, request.site.auth.settings)
