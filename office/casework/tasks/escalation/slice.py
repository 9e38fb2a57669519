"""Registers the escalation of a late task, its papers, and explanations of delay."""

from sqlalchemy import select

from hub.auth.service import Door
from hub.web.access import ANYBODY, SEAT_DOOR, STAFF_DOOR, Allowed
from office.casework.tasks.doing.links import LINKS
from office.casework.tasks.doing.pages import WITH_PIN
from office.casework.tasks.escalation import drafts, lead_views, lists, operations, papers, views
from office.casework.tasks.escalation.lists import LIST
from office.casework.tasks.escalation.tables import steps
from office.casework.tasks.permissions import GIVE, LEAD, READ
from office.casework.tasks.store import OWN, PATH, WORK
from office.kit.rights.groups import OFFICE
from office.kit.slice import Area, Entry, Page, Slice
from office.papers.outgoing.hooks import PAPER_ANNULLED, PAPER_ISSUED, TYPED_NUMBERS
from office.papers.paperwork.drafts import DRAFT_LOADERS

ONE = f"{PATH}/{{id}}/escalate"
_BELOW = ("", "/{form}", "/steps/{rung}/entered")
OWN_PAGES = tuple(ONE + value for value in _BELOW)


def _lead_pages(home: str, allowed: Allowed, doors: tuple[Door, ...]) -> list[Page]:
    return [
        Page(f"{home}/explain", allowed, lead_views.page, lead_views.page, doors=doors),
        Page(f"{home}/papers/{{step}}", allowed, lead_views.paper, doors=doors),
    ]


SLICE = Slice(
    pages=[
        Page(LIST, READ.allowed, lists.every),
        Page(f"{LIST}/wording", OFFICE, papers.wording, papers.wording),
        Page(ONE, READ.allowed, views.index, views.act),
        Page(f"{ONE}/ask", GIVE.allowed, views.ask_why, views.ask_why),
        Page(f"{ONE}/explanation", GIVE.allowed, views.enter_explanation, views.enter_explanation),
        Page(f"{ONE}/steps/{{rung}}", GIVE.allowed, papers.begin),
        Page(f"{ONE}/steps/{{rung}}/entered", GIVE.allowed, views.enter_step, views.enter_step),
        Page(f"{ONE}/papers/{{step}}", GIVE.allowed, papers.paper),
        *_lead_pages(f"{WORK}/{{id}}", LEAD.allowed, STAFF_DOOR),
        *_lead_pages(f"{OWN}/{{id}}", WITH_PIN, SEAT_DOOR),
        *LINKS.logged(_lead_pages(f"{LINKS.keys.path}/{{key}}", ANYBODY, ())),
    ],
    entries=[
        Entry(Area.FOLLOW_UP, "escalation.title", LIST, pages=OWN_PAGES, parent="/office/tasks")
    ],
    today=lists.today,
    manual="tasks",
    hooks=[
        DRAFT_LOADERS.implement({"escalation": drafts.load_draft}),
        TYPED_NUMBERS.implement(select(steps.c.notation, steps.c.day).filter_by(paper=None)),
        PAPER_ISSUED.implement(operations.issued),
        PAPER_ANNULLED.implement(operations.annulled),
    ],
)
