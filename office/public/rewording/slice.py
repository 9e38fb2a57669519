"""Registers the list of texts to reword."""

from office.casework.letters.permissions import READ
from office.kit.slice import Page, Slice
from office.public.rewording import views
from office.public.rewording.jobs import REVIEW
from office.public.rewording.store import PATH

SLICE = Slice(
    pages=[
        Page(PATH, READ.allowed, views.index),
        Page(f"{PATH}/{{id}}", READ.allowed, views.page, views.page),
    ],
    jobs=[REVIEW],
    today=views.today,
    manual="letters",
)
