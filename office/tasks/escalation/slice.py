"""Registers the ladder of a late task, its papers, and explanations of delay."""

from hub.auth.doors import Door
from hub.web.pages import ANYBODY, STAFF_DOOR, Allowed
from office.kit.slice import Area, Entry, Page, Slice
from office.petitions.rights import OFFICE
from office.tasks.doing.links import KEYS
from office.tasks.escalation import flow, listing, owing, pages, papers
from office.tasks.escalation.demo import add_demo_steps
from office.tasks.escalation.listing import LIST
from office.tasks.records import PATH, WORK
from office.tasks.rights import GIVE, LEAD, READ

ONE = f"{PATH}/{{id}}/escalate"
_BELOW = ("", "/{form}", "/steps/{rung}", "/steps/{rung}/entered", "/papers/{step}")
OWN_PAGES = tuple(ONE + it for it in _BELOW)


def _of_lead(home: str, allowed: Allowed, doors: tuple[Door, ...]) -> list[Page]:
    return [
        Page(f"{home}/explain", allowed, owing.page, owing.page, doors=doors),
        Page(f"{home}/papers/{{step}}", allowed, owing.paper, doors=doors),
    ]


SLICE = Slice(
    pages=[
        Page(LIST, READ.allowed, listing.every),
        Page(f"{LIST}/wording", OFFICE, papers.wording, papers.wording),
        Page(ONE, READ.allowed, pages.front, pages.act),
        Page(f"{ONE}/ask", GIVE.allowed, pages.ask_why, pages.ask_why),
        Page(f"{ONE}/explanation", GIVE.allowed, pages.enter_explanation, pages.enter_explanation),
        Page(f"{ONE}/steps/{{rung}}", GIVE.allowed, papers.compose, papers.compose),
        Page(f"{ONE}/steps/{{rung}}/entered", GIVE.allowed, pages.enter_step, pages.enter_step),
        Page(f"{ONE}/papers/{{step}}", GIVE.allowed, papers.paper, papers.withdraw),
        Page(f"{ONE}/papers/{{step}}/{{format}}", READ.allowed, papers.file),
        *_of_lead(f"{WORK}/{{id}}", LEAD.allowed, STAFF_DOOR),
        *_of_lead(f"{KEYS.path}/{{key}}", ANYBODY, ()),  # the handlers check the key
    ],
    entries=[Entry(Area.TASKS, "escalation.title", LIST, pages=OWN_PAGES)],
    today=listing.today,
    manual="escalation",
    demo=add_demo_steps,
    issued=flow.issued,
    annulled=flow.annulled,
)
