"""Registers the groups' minutes. They have no page of their own."""

from office.decisions.record.group_minutes import papers
from office.kit.hooks import SECTIONS, Section, Slot
from office.kit.slice import Slice
from office.papers.paperwork.drafts import DRAFT_LOADERS
from office.sessions.documents.hooks import MADE_SECRET

SLICE = Slice(
    hooks=[
        SECTIONS.implement(
            [Section(Slot.GROUPS, "group_minutes/section.html", "section", papers.section)]
        ),
        DRAFT_LOADERS.implement({papers.KIND: papers.load}),
        MADE_SECRET.implement(papers.made_secret),
    ],
)
