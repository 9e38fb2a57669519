"""The minutes ("record") that say why an outgoing paper's number was annulled, to be signed."""

from functools import partial

from starlette.responses import Response

from hub.auth import accounts
from hub.catalogue import LANGUAGES, text
from hub.clock import localtime
from hub.errors import NotFound
from hub.web.requests import PageRequest
from office.kit.changes import Revision, history
from office.kit.download import download, make_file
from office.kit.tabular.cells import format_value
from office.papers.outgoing.issuers import get_issuer
from office.papers.outgoing.operations import State
from office.papers.outgoing.queries import get_paper, heading_of
from office.papers.outgoing.recipients import recipients_of
from office.papers.outgoing.series import body_of
from office.papers.outgoing.tables import OutgoingPaper, outgoing
from office.papers.registers.books import paper_mark
from office.text.official.document import Official, Paragraph, Signer
from office.text.official.files import official_pdf, place_of

_text = partial(text, LANGUAGES[0])  # it is filed with the register, whoever prints it


def download_record(request: PageRequest) -> Response:
    """Respond with the record as a PDF, or with 404 if the paper's number was never annulled."""
    paper = get_paper(request.db, request)
    sent_to = [
        recipient.name for recipient in recipients_of(request.db, paper.id) if recipient.sent_on
    ]
    revisions = history(request.db, outgoing, paper.id)
    annulment = next(
        (
            revision
            for revision in revisions
            if revision.after and revision.after["state"] == State.ANNULLED
        ),
        None,
    )
    if annulment is None:
        raise NotFound
    document = _compose_record(request, paper, annulment, sent_to)
    name = f"{_text('outgoing.record_name')} {paper.notation.replace('/', '-')}.pdf"
    return download(request, make_file(official_pdf, document), name)


def _compose_record(
    request: PageRequest, paper: OutgoingPaper, annulment: Revision, sent_to: list[str]
) -> Official:
    """Compose the record. `annulment` is the change that annulled the number.

    `sent_to` names the recipients to whom the paper had already been sent.
    """
    who, when = (
        accounts.names(request.site.auth).get(annulment.actor, annulment.actor),
        localtime(annulment.at),
    )
    facts = {
        "number": paper.notation,
        "day": format_value(paper.day),
        "signer": paper.signer or "…",
    }
    lines = (
        _text("outgoing.record_act", time=f"{when:%H:%M}", day=format_value(when.date()), who=who),
        _text("outgoing.record_paper", title=heading_of(paper.series, paper.title), **facts),
        _text("outgoing.record_reason", reason=paper.reason.rstrip(".")),
        _text("outgoing.record_sent", to="; ".join(sent_to))
        if sent_to
        else _text("outgoing.record_unsent"),
        _text("outgoing.record_end", number=paper.notation, year=paper.year),
    )
    issuer = get_issuer(request.db, body_of(paper.series), request.site.council())
    head = Signer("head", _text("outgoing.record_head"), "")
    return Official(
        kind=_text("outgoing.type_minutes").upper(),
        title=_text("outgoing.record_title", number=paper.notation),
        council=issuer.letterhead,
        blocks=tuple(map(Paragraph, lines)),
        signers=(Signer("clerk", _text("outgoing.record_clerk"), who), head),
        place=paper.place or place_of(request.site.council()),
        day=when.date().isoformat(),
        mark=paper_mark(request),
        made_at=annulment.at,
    )
