"""Supplies a stored periodic report to `paperwork`, as a paper that can be signed."""

from sqlalchemy import select

from hub.web.requests import PageRequest
from office.kit.download import make_file
from office.kit.formats import parse_id
from office.kit.rights.groups import OFFICE
from office.oversight.centre.links import REPORTS
from office.oversight.centre.periodic import paper, snapshot
from office.oversight.centre.periodic.tables import reports
from office.oversight.centre.permissions import READ
from office.papers.outgoing import series
from office.papers.paperwork.drafts import FACTS_HERE, PaperDraft
from office.text.official.prose import words_of

KIND = "centre-report"


def load_report(request: PageRequest, key: str) -> PaperDraft | None:
    """Return the draft of the report whose id is `key`, or None if the user cannot have it."""
    id = parse_id(key)
    stored = request.db.scalar(select(reports.c.frozen).filter_by(id=id))
    if stored is None or key != str(id) or not request.user.may(READ.allowed):
        return None
    frozen = snapshot.decode_report(stored)
    charts = {name: make_file(paper.chart_of, frozen, name) for name in paper.charts_in(frozen)}
    official = paper.official_of(frozen, charts)
    opening, *facts = official.blocks
    return PaperDraft(
        type="report",
        title=official.title,
        issuer=series.COUNCIL,
        facts=tuple(facts),
        text=f"{words_of([opening])}\n{FACTS_HERE}",
        annexes=official.annexes,
        recipients=official.recipients,
        signed_for=(series.OFFICE, "standing"),
        parent=(official.title, f"{REPORTS}/{id}"),
        may_edit=request.user.may(OFFICE),
    )
