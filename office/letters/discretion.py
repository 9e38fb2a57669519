"""Keeps a denouncer out of a form that is shown again, without losing what was typed."""

from __future__ import annotations

from contextlib import suppress
from typing import TYPE_CHECKING

from msgspec import json

from hub.auth.keys import Key
from hub.catalogue import text
from office.kit.changes import change
from office.kit.rendering import show
from office.letters.identity import FIELDS, Identities, Writer, key_of, masked

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable

    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.forms import Form

HELD = "held"


def sent_with_held(ask: Ask) -> dict[str, str] | None:
    """Return what was sent, with the writer's fields that an earlier answer has held back."""
    held: dict[str, str] = {}
    with suppress(ValueError):  # none, or somebody else's: the form asks again
        held = json.decode(_key(ask).unseal(bytes.fromhex(ask.form.get(HELD, ""))))
    kept = {name: value for name, value in held.items() if not ask.form.get(name, "").strip()}
    return ask.form | kept or None


def hold_back(ask: Ask, form: Form) -> str:
    """Empty the writer's fields, mask them in the others, and return them sealed for the page."""
    typed = Writer(**{it: form.fields[it].typed for it in FIELDS})
    good = {it: getattr(typed, it) for it in FIELDS if not form.fields[it].errors}
    _rewrite(form, form.fields, lambda said: masked(typed, said))
    _rewrite(form, FIELDS, lambda _: "")
    for name in (name for name, value in good.items() if value):
        label = form.fields[name].label
        label.text = f"{label.text} ({text(form.language, 'letters.held')})"
    line = json.encode(good)
    return _key(ask).seal(line + b" " * (-len(line) % 512)).hex()


def scrub_form(ask: Ask, form: Form, writer: int, names: Iterable[str]) -> None:
    """Mask a sealed writer in what was typed. A field's check needs only the verdicts."""
    if "check" in ask.form:
        _rewrite(form, names, lambda _: "")
    elif ask.form:
        with change(ask.site.office, ask.by, ask.now) as c:
            identities = Identities(c.connection, ask.site.doors.settings)
            _rewrite(form, names, lambda said: identities.scrub(c, writer, said))


def show_filled(ask: Ask, form: Form, what: str, origin: str, **values: object) -> Response:
    """Show a form that has been checked already: its masked texts must not be checked again."""
    status = 400 if (form.errors or values.get("refusal")) and "check" not in ask.form else 200
    return show(ask, "letters/form.html", status, form=form, what=what, origin=origin, **values)


def _rewrite(form: Form, names: Iterable[str], how: Callable[[str], str]) -> None:
    for field in (form.fields[it] for it in names if it in form):
        if (left := how(field.typed)) != field.typed:
            field.data, field.raw_data, field.suggestion = left, [left], ""


def _key(ask: Ask) -> Key:
    return Key(key_of(ask.site.doors.settings).digest(HELD, ask.session.person.encode()))
