"""Checks that a form that was drawn for one person is never sent as another."""

from typing import TYPE_CHECKING
from urllib.parse import urlsplit

from sqlalchemy import func, select

from hub.web.access import ANYBODY
from office.kit.database.tables import changed_rows
from tests.simulation import offers
from tests.simulation.people import People, Person
from tests.simulation.server import Server
from tests.simulation.steps import Sending, Step
from tests.support.form_walk import Page

if TYPE_CHECKING:
    from tests.simulation.council import Council

EVERY = 3  # steps


def try_as_colleague(
    council: Council, step: Step, page: Page, offer: offers.Offer, sending: Sending
) -> None:
    """Now and then, send a step's form from a browser in which a colleague has signed in since.

    Like the page's script, it first asks for a token, and uses any that it gets.
    """
    author, server = council.people.present[step.person], council.server
    if step.number % EVERY or not author.doors or offer.form is None:
        return
    other = _colleague(council.people, author)
    rule = server.site.pages.rule_for(urlsplit(page.path).path)
    token = next((one for one in offer.form.controls if one.get("name") == "token"), None)
    if other is None or token is None or rule.allowed is ANYBODY:  # as behind a mailed link
        return
    council.people.keep_signed_in(other)
    owner = page.tree.xpath("string(//script/@data-owner)")
    check = other.browser.head(offer.action, headers={"x-form-check": "1", "x-page-owner": owner})
    own_token, before = token.get("value"), _last_change(server)
    token.set("value", check.headers.get("x-form-token", own_token))
    answer = offers.send(other, page, offer, sending)
    token.set("value", own_token)
    is_turned_away = answer.response.headers.get("location", "").startswith("/sign-in")
    if not (answer.status >= 400 or is_turned_away) or _last_change(server) != before:
        detail = f"{other} sends {sending.action} from the page of {author}: {answer.status}"
        council.report("sent as another person", detail)


def _colleague(people: People, author: Person) -> Person | None:
    """Return somebody who signs in as the author does, if possible with the same role."""
    present = people.present.values()
    others = [it for it in present if it is not author and set(it.doors) >= set(author.doors)]
    ranked = sorted(others, key=lambda it: (it.role != author.role, it.role != "clerk"))
    return ranked[0] if ranked else None


def _last_change(server: Server) -> int | None:
    with server.office.connect() as connection:
        return connection.scalar(select(func.max(changed_rows.c.change)))
