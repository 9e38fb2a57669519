"""Builds the page on which a clerk reviews one file: its first page, the guesses and
the choices.
"""

from msgspec import structs
from sqlalchemy import select

from hub.web.requests import PageRequest
from office.kit.forms import ChoiceField, DateField, Form, LongTextField, TextField
from office.sessions.documents.intake.agenda import points_of
from office.sessions.documents.intake.guessing.items import Offer
from office.sessions.documents.intake.proposals import Proposal, Way, propose
from office.sessions.documents.intake.queue import IntakeDetails
from office.sessions.documents.intake.upload_views import document_in
from office.sessions.documents.rules import Kind
from office.sessions.documents.tables import pages, renditions
from office.sessions.session.access import SessionContext, known_session

OTHER_ITEM = "*"
KINDS = {kind.value: f"documents.kind_{kind}" for kind in Kind}


class FactsForm(Form):
    kind = ChoiceField("office.kind", KINDS, default=Kind.OTHER)
    number = TextField("intake.number", longest=100)
    title = LongTextField("intake.subject", required=True, longest=1000)
    day = DateField("intake.day")
    body = TextField("intake.body", longest=400)


def review_of(
    request: PageRequest, context: SessionContext, file: IntakeDetails
) -> dict[str, object]:
    points = points_of(known_session(request, context).meeting)
    proposal = propose(request.db, file, points)
    guessed = structs.asdict(proposal.facts(context.number, ""))
    form = FactsForm(request.user.language, request.form or None, None if request.form else guessed)
    if request.form:
        form.validate()
    known = {"", *(point.id for point in points)}
    offered = [offer for offer in proposal.offers if offer.item in known]
    offered = offered or [Offer("", "intake.why_none", {})]
    first = select(*pages.c["width", "height"]).filter_by(rendition=file.rendition, number=1)
    return {
        "current_file": file,
        "form": form,
        "proposal": proposal,
        "offers": offered,
        "item": request.form.get("item", offered[0].item),
        "other": request.form.get("other", ""),
        "typed_reason": request.form.get("reason", ""),
        "page": request.db.execute(first).first(),
        **_twin_and_ways(request, file, proposal),
    }


def _twin_and_ways(
    request: PageRequest, file: IntakeDetails, proposal: Proposal
) -> dict[str, object]:
    """Return the document or file that it resembles, and the possible ways, the likeliest first."""
    document = document_in(request, file.session, proposal.document)
    twin = proposal.twin.rendition if proposal.twin else None
    name = request.db.scalar(select(renditions.c.name).filter_by(id=twin))
    twin_name = name if document or not proposal.document else None
    open_ways = {Way.VERSION: document, Way.ASIDE: twin_name, Way.DOCUMENT: document or twin_name}
    ways = sorted(filter(open_ways.get, Way), key=lambda way: way is not proposal.way)
    way = request.form.get("way", ways[0] if ways else "")
    return {"document": document, "twin_name": twin_name, "ways": ways, "way": way}
