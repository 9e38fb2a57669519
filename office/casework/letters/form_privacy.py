"""Keeps a denouncer out of a form that is shown again, without losing what was typed.

When a form is refused, the page must not show the writer's name and details. They are encrypted
("sealed") into the hidden field `HELD`, and put back when the form is submitted again.
"""

from collections.abc import Callable, Iterable
from contextlib import suppress

from msgspec import json
from starlette.responses import Response

from hub.auth.keys import Key
from hub.catalogue import text
from hub.web.requests import PageRequest
from office.casework.letters.identity import FIELDS, Identities, Writer, key_of, mask_writer
from office.kit.changes import change
from office.kit.forms import Form
from office.kit.rendering import render

HELD = "held"


def form_with_withheld_fields(request: PageRequest) -> dict[str, str] | None:
    """Return the submitted form, completed with the writer's fields that `hold_back` sealed."""
    held: dict[str, str] = {}
    with suppress(ValueError):  # none, or somebody else's: the form asks again
        held = json.decode(_key(request).unseal(bytes.fromhex(request.form.get(HELD, ""))))
    kept = {name: value for name, value in held.items() if not request.form.get(name, "").strip()}
    return request.form | kept or None


def hold_back(request: PageRequest, form: Form) -> str:
    """Empty the writer's fields, mask them in the others, and return them sealed for the page."""
    writer = Writer(**{field: form.fields[field].typed for field in FIELDS})
    valid = {field: getattr(writer, field) for field in FIELDS if not form.fields[field].errors}
    _rewrite(form, form.fields, lambda content: mask_writer(writer, content, protected=True))
    _rewrite(form, FIELDS, lambda _: "")
    for name in (name for name, value in valid.items() if value):
        label = form.fields[name].label
        label.text = f"{label.text} ({text(form.language, 'letters.held')})"
    line = json.encode(valid)
    return _key(request).seal(line + b" " * (-len(line) % 512)).hex()


def scrub_form(request: PageRequest, form: Form, writer: int, names: Iterable[str]) -> None:
    """Mask a sealed writer's details in the named fields of a submitted form.

    A request that only checks a field needs no texts, so for it they are emptied.
    """
    if "check" in request.form:
        _rewrite(form, names, lambda _: "")
    elif request.form:
        with change(request.site.office, request.acting_user, request.now) as tx:
            identities = Identities(tx.connection, request.site.auth.settings)
            _rewrite(form, names, lambda content: identities.scrub(tx, writer, content))


def show_filled(
    request: PageRequest, form: Form, what: str, origin: str, **values: object
) -> Response:
    """Render a letter's form without validating it again, since its texts are now masked.

    `what` tells the template which form it is, and `origin` is the URL to go back to.
    """
    values |= {"form": form, "what": what, "origin": origin}
    return render(request, "letters/form.html", masks_typed=True, **values)


def _rewrite(form: Form, names: Iterable[str], rewrite: Callable[[str], str]) -> None:
    for field in (form.fields[name] for name in names if name in form):
        if (rewritten := rewrite(field.typed)) != field.typed:
            field.data, field.raw_data, field.suggestion = rewritten, [rewritten], ""


def _key(request: PageRequest) -> Key:
    """Return the key that seals withheld fields for this user alone."""
    return Key(key_of(request.site.auth.settings).digest(HELD, request.session.person.encode()))
