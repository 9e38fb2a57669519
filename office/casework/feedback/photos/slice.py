"""Registers the pages of photos."""

from office.casework.feedback.permissions import ANSWER, READ, SCREEN
from office.casework.feedback.photos import views
from office.casework.feedback.store import PATH
from office.kit.slice import Page, Slice

SLICE = Slice(
    pages=[
        Page(f"{PATH}/{{id}}/photos", SCREEN.allowed, views.page, views.review),
        Page(f"{PATH}/photo/{{photo}}", READ.allowed | ANSWER.allowed, views.send_photo),
    ],
    manual="feedback",
)
