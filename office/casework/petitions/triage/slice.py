"""Registers the pages on which petitions are classified."""

from office.casework.petitions.permissions import KEEP
from office.casework.petitions.store import PATH
from office.casework.petitions.triage import clarification_views, queue, views
from office.kit.slice import Area, Entry, Page, Slice

KEEPERS, ONE = KEEP.allowed, f"{PATH}/{{id}}"

SLICE = Slice(
    pages=[
        Page(queue.PILE, KEEPERS, views.next_page),
        Page(f"{queue.PILE}/accuracy", KEEPERS, views.accuracy),
        Page(f"{queue.PILE}/undo", KEEPERS, post=views.undo),
        Page(f"{ONE}/triage", KEEPERS, views.petition_page, views.decide),
        Page(
            f"{ONE}/ask-back", KEEPERS, clarification_views.question, clarification_views.question
        ),
        Page(
            f"{ONE}/reply",
            clarification_views.REPLYING,
            clarification_views.reply,
            clarification_views.reply,
        ),
    ],
    entries=[
        Entry(
            Area.VOTERS,
            "triage.title",
            queue.PILE,
            count=queue.waiting,
            pages=[f"{ONE}/triage"],
            parent=PATH,
            tab="triage.entry",
        )
    ],
    today=queue.today,
    manual="petitions",
)
