"""Registers the pages of each body's supervision year, a delegate's own page, and the papers."""

from sqlalchemy import select

from hub.web.access import SEAT_DOOR
from office.kit.roles import DELEGATES, ORGANIZERS
from office.kit.slice import Page, Slice
from office.kit.unit_merge import UNIT_MERGED
from office.oversight.supervision.permissions import READ
from office.oversight.supervision.year import (
    agenda,
    operations,
    papers,
    proposal_views,
    reports,
    views,
)
from office.oversight.supervision.year.store import OWN, PROGRAMMES
from office.oversight.supervision.year.tables import decisions
from office.oversight.supervision.year.today import today
from office.papers.outgoing.hooks import PAPER_ANNULLED, PAPER_ISSUED, TYPED_NUMBERS
from office.papers.paperwork.drafts import DRAFT_LOADERS
from office.sessions.documents.hooks import MADE_SECRET

ONE, READERS = f"{PROGRAMMES}/{{year}}/{{body}}", READ.allowed
PROPOSAL = f"{ONE}/proposals/{{id}}"

SLICE = Slice(
    pages=[
        Page(ONE, READERS, views.page),
        Page(f"{ONE}/new", READERS, proposal_views.edit, proposal_views.edit),
        Page(f"{ONE}/issued", READERS, views.record, views.record),
        Page(f"{ONE}/unrecord", READERS, post=views.unrecord),
        Page(f"{ONE}/agenda", ORGANIZERS, post=views.put_on_agenda),
        Page(f"{ONE}/changes", ORGANIZERS, post=views.report_changes),
        Page(PROPOSAL, READERS, proposal_views.edit, proposal_views.edit),
        Page(f"{PROPOSAL}/decide", READERS, post=views.decide),
        Page(f"{PROPOSAL}/change", READERS, proposal_views.change, proposal_views.change),
        Page(OWN, DELEGATES, proposal_views.own, proposal_views.own, doors=SEAT_DOOR),
        Page(
            f"{OWN}/{{id}}/withdraw", DELEGATES, post=proposal_views.withdraw_own, doors=SEAT_DOOR
        ),
    ],
    today=today,
    manual="supervision",
    hooks=[
        DRAFT_LOADERS.implement(
            {
                "programme": papers.programme_paper,
                "programme_plan": papers.plan_paper,
                "programme_letter": papers.letter_paper,
                "supervision_report": reports.report_paper,
                "coordination": reports.coordination_paper,
            }
        ),
        PAPER_ISSUED.implement(operations.issued),
        PAPER_ANNULLED.implement(operations.annulled),
        MADE_SECRET.implement(agenda.made_secret),
        UNIT_MERGED.implement(operations.merged),
        TYPED_NUMBERS.implement(
            select(*decisions.c["notation", "day"]).where(
                decisions.c.outgoing.is_(None), decisions.c.filed.is_(None)
            )
        ),
    ],
)
