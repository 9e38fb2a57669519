"""The registers' forms: what both ask, and how a form is saved or shown again."""

from __future__ import annotations

from typing import TYPE_CHECKING, TypeVar

from office.kit.acts import act_once
from office.kit.forms import ChoiceField, Form, Invalid
from office.kit.rendering import show

if TYPE_CHECKING:
    from collections.abc import Callable

    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change

Filled = TypeVar("Filled", bound=Form)
NOT_SECRET = "none"
LEVELS = {it: f"registers.secrecy_{it}" for it in (NOT_SECRET, "c", "b", "a")}
IN_FILES = {NOT_SECRET: ("không", "thường", "bình thường")}


class SecrecyField(ChoiceField):
    """Offers the levels of secrecy only to say where such a paper belongs."""

    def __init__(self, **more: object) -> None:
        super().__init__("registers.secrecy", LEVELS, IN_FILES, default=NOT_SECRET, **more)

    def parse(self, typed: str) -> str:
        if super().parse(typed) != NOT_SECRET:
            raise Invalid(self, "registers.secret_refused")
        return NOT_SECRET


def saved(
    ask: Ask, read: Callable[[Connection], Filled], save: Callable[[Change, Filled], int | None]
) -> int | None:
    """Save a form that was sent and is good, once; leaving a field takes no write lock."""

    def work(c: Change) -> int | None:
        form = read(c.connection)
        return save(c, form) if form.accepted() else None

    return act_once(ask, work) if ask.form and "check" not in ask.form else None


def show_form(
    ask: Ask, form: Form, template: str = "registers/form.html", **values: object
) -> Response:
    """Show a form; one that was sent comes back with its errors."""
    if ask.form:
        form.accepted()
    hindered = form.errors or values.get("double") or values.get("refusal")
    unsaved = hindered and "check" not in ask.form
    return show(ask, template, 400 if unsaved else 200, form=form, **values)
