"""One file before the clerk: its first page, the guesses in a form, and the choices."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec import structs
from sqlalchemy import select

from office.documents.intake.agenda import points_of
from office.documents.intake.guessing.items import Offer
from office.documents.intake.proposals import Way, propose
from office.documents.intake.uploading import document_in
from office.documents.rules import Kind
from office.documents.tables import pages, renditions
from office.kit.forms import ChoiceField, DateField, Form, LongTextField, TextField

if TYPE_CHECKING:
    from sqlalchemy import Connection

    from hub.web.asking import Ask
    from office.documents.intake.pile import Arrival
    from office.documents.intake.proposals import Proposal
    from office.session.visiting import Held

OTHER_ITEM = "*"
KINDS = {kind.value: f"documents.kind_{kind}" for kind in Kind}


class FactsForm(Form):
    kind = ChoiceField("intake.kind", KINDS, default=Kind.OTHER)
    number = TextField("intake.number", longest=100)
    title = LongTextField("intake.subject", required=True, longest=1000)
    day = DateField("intake.day")
    body = TextField("intake.body", longest=400)


def review_of(connection: Connection, ask: Ask, found: Held, file: Arrival) -> dict[str, object]:
    """Return the values of `review.html`; after a refused form, with what was typed."""
    points = points_of(found.meeting)
    proposal = propose(connection, file, points)
    guessed = structs.asdict(proposal.facts(found.number, ""))
    form = FactsForm(ask.here.language, ask.form or None, None if ask.form else guessed)
    if ask.form:
        form.validate()
    known = {"", *(point.id for point in points)}
    offered = [one for one in proposal.offers if one.item in known]
    offered = offered or [Offer("", "intake.why_none", {})]
    first = select(*pages.c["width", "height"]).filter_by(rendition=file.rendition, number=1)
    return {
        "arrival": file,
        "form": form,
        "proposal": proposal,
        "offers": offered,
        "item": ask.form.get("item", offered[0].item),
        "other": ask.form.get("other", ""),
        "typed_reason": ask.form.get("reason", ""),
        "page": connection.execute(first).first(),
        **_relation(connection, ask, file, proposal),
    }


def _relation(
    connection: Connection, ask: Ask, file: Arrival, proposal: Proposal
) -> dict[str, object]:
    """Return what the file resembles, and the ways to go from there with the likeliest first."""
    document = document_in(connection, ask, file.session, proposal.document)
    twin = proposal.twin.rendition if proposal.twin else None
    name = connection.scalar(select(renditions.c.name).filter_by(id=twin))
    twin_name = name if document or not proposal.document else None
    open_ways = {Way.VERSION: document, Way.ASIDE: twin_name, Way.DOCUMENT: document or twin_name}
    ways = sorted(filter(open_ways.get, Way), key=lambda way: way is not proposal.way)
    way = ask.form.get("way", ways[0] if ways else "")
    return {"document": document, "twin_name": twin_name, "ways": ways, "way": way}
