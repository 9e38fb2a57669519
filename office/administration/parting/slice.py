"""Registers the pages that part two people, and the chair's to-do about their ballots."""

from office.administration.parting import views
from office.administration.parting.ballots import CHAIRS, PATH, today
from office.council.roster.permissions import KEEPERS
from office.kit.slice import Page, Slice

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
