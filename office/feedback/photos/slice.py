"""Registers the pages of photos."""

from office.feedback.photos import pages
from office.feedback.records import PATH
from office.feedback.rights import ANSWER, READ, SCREEN
from office.kit.slice import Page, Slice

SLICE = Slice(
    pages=[
        Page(f"{PATH}/{{id}}/photos", SCREEN.allowed, pages.page, pages.judge),
        Page(f"{PATH}/photo/{{photo}}", READ.allowed | ANSWER.allowed, pages.picture),
    ],
    manual="feedback-photos",
)
