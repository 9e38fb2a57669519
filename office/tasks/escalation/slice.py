"""Registers the ladder of a late task, its papers, and explanations of delay."""

from office.kit.slice import Area, Entry, Page, Slice
from office.petitions.rights import OFFICE
from office.tasks.escalation import flow, listing, pages, papers
from office.tasks.escalation.demo import add_demo_steps
from office.tasks.escalation.listing import LIST
from office.tasks.records import PATH
from office.tasks.rights import GIVE, READ

ONE = f"{PATH}/{{id}}/escalate"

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
    ],
    entries=[Entry(Area.TASKS, "escalation.title", LIST)],
    today=listing.today,
    manual="escalation",
    demo=add_demo_steps,
    issued=flow.issued,
    annulled=flow.annulled,
)
