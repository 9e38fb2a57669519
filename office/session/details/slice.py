"""Registers corrections to a session."""

from office.kit.roles import SET_UP
from office.kit.slice import SESSION, Page, Slice
from office.session.details import pages

SLICE = Slice(
    manual="preparing",
    pages=[
        Page(f"{SESSION}/details", SET_UP, get=pages.front, post=pages.correct),
    ],
)
