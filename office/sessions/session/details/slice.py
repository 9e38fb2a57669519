"""Registers corrections to a session."""

from office.kit.roles import ORGANIZERS
from office.kit.slice import SESSION, Page, Slice
from office.sessions.session.details import views

SLICE = Slice(
    manual="preparing",
    pages=[
        Page(f"{SESSION}/details", ORGANIZERS, get=views.index, post=views.correct),
    ],
)
