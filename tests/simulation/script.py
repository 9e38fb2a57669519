"""Fills in a form as a script asks, for the rare cases and the twins."""

import re
from collections.abc import Mapping
from datetime import date

from lxml.html import HtmlElement

from tests.simulation.offers import Offer, offers_on
from tests.simulation.steps import Sending
from tests.simulation.values import Typist
from tests.support.form_walk import Page

ON_EVERY_PAGE = "/sign-out", "/choose", "/preferences"

type Typed = str | int | bool | date | list[str]


def choose_offer(page: Page, press: str, fields: set[str]) -> Offer:
    """Return the button that matches `press` and whose form has these fields.

    `press` is searched in "ACTION NAME=VALUE LABEL". A gold button goes before the others.
    """
    offered = [it for it in offers_on(page) if not it.action.startswith(ON_EVERY_PAGE)]
    fitting = [it for it in offered if re.search(press, name_of(it)) and fields <= _fields(it)]
    if not fitting:
        listed = dict.fromkeys(f"  {name_of(it)} {sorted(_fields(it))}" for it in offered)
        raise LookupError(
            f"{page.path} ({page.status}) has no button “{press}” with {sorted(fields)}. It says: "
            f"{page.words()[:600]}\nIt offers:\n{'\n'.join(list(listed)[:60])}"
        )
    return max(fitting, key=lambda it: "gold" in it.element.get("class", ""))


def name_of(offer: Offer) -> str:
    return f"{offer.action} {'='.join(filter(None, offer.button))} {offer.label}"


def fill_in(offer: Offer, typist: Typist, typed: Mapping[str, Typed]) -> Sending:
    """Return what the button sends. The typist fills in the required fields that are left."""
    sending = Sending(action=offer.action, button=offer.button, label=offer.label)
    if offer.form:
        sending.values = typist.complete(offer.form)
        for name, value in typed.items():
            controls = [one for one in offer.form.controls if one.get("name") == name]
            sending.values[name] = _values(controls, value)
    return sending


def _fields(offer: Offer) -> set[str]:
    controls = offer.form.controls if offer.form else ()
    return {one.get("name") for one in controls if one.get("type") != "hidden"} - {None}


def _values(controls: list[HtmlElement], value: Typed) -> list[str]:
    """Return what a field sends. True ticks all its boxes, and an option may be given by label."""
    if isinstance(value, list):
        return value
    if isinstance(value, bool):
        boxes = [one for one in controls if one.get("type") != "hidden"]
        return [one.get("value", "on") for one in boxes] if value else []
    if isinstance(value, date):
        return [format(value, "%Y-%m-%d" if controls[0].get("type") == "date" else "%d/%m/%Y")]
    options = {it.get("value"): it.text_content() for it in controls[0].iter("option")}
    if options and str(value) not in options:
        labelled = [key for key, label in options.items() if str(value) in label]
        assert labelled, f"“{value}” is none of {options}"
        return labelled[:1]
    return [str(value)]
