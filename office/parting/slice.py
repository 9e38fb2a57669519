"""Registers the pages that part two people, and the chair's to-do about their ballots."""

from office.kit.slice import Page, Slice
from office.parting import views
from office.parting.ballots import CHAIRS, PATH, today
from office.roster.permissions import KEEPERS

SLICE = Slice(
    manual="roster",
    pages=[
        Page("/office/people/{person}/part", KEEPERS, views.part, views.part),
        Page(f"{PATH}/{{id}}", KEEPERS | CHAIRS, get=views.detail),
        Page(f"{PATH}/{{id}}/reviewed", CHAIRS, post=views.mark_reviewed),
        Page(f"{PATH}/{{id}}/rejoin", KEEPERS, post=views.rejoin),
    ],
    today=today,
)
