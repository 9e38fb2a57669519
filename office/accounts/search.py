"""Accounts as search finds them."""

from collections.abc import Iterator
from urllib.parse import quote

from hub.auth import accounts
from hub.web.asking import Ask
from office.kit.roles import ADMINISTRATOR
from office.kit.search.sources import Hit


def every(ask: Ask) -> Iterator[Hit]:
    """Yield every account, to be found by its holder's name or its sign-in name."""
    if ask.here.may(ADMINISTRATOR):
        for one in accounts.every(ask.site.doors):
            yield Hit(one.name, f"/office/people/{quote(one.person)}", one.login)
