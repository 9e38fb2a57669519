"""Adds to the home page's to-dos the locked devices, ended roles and unattended work."""

from collections.abc import Iterator
from datetime import date
from functools import partial
from itertools import islice
from urllib.parse import quote

from sqlalchemy import CompoundSelect, union

from hub.auth import accounts, devices
from hub.catalogue import text
from hub.web.requests import PageRequest
from office.council.accounts.management import role_names
from office.council.accounts.paths import DEVICES
from office.kit.council.cached_sql import cached_sql
from office.kit.holdings.departure import departure_of
from office.kit.holdings.handover import holdings
from office.kit.roles import ADMINISTRATOR, CARD_ISSUERS
from office.kit.today import Todo

NAMED = 10
LISTED_PEOPLE = 5  # the next ones appear as these are dealt with


def today(request: PageRequest) -> Iterator[Todo]:
    yield from _locked_devices(request)
    if request.user.may(ADMINISTRATOR):
        yield from _ended_roles(request)
    if request.user.may(CARD_ISSUERS):
        yield from islice(_unattended_work(request), LISTED_PEOPLE)


def _ended_roles(request: PageRequest) -> Iterator[Todo]:
    t = partial(text, request.user.language)
    doubtful = request.site.sessions.schedule().doubtful_roles()
    for account in accounts.list_accounts(request.site.auth) if doubtful else ():
        if account.person in doubtful and not account.closed:
            yield Todo(
                title=t("accounts.role_ended", name=account.name),
                detail=role_names(request, doubtful[account.person]),
                path=f"/office/people/{quote(account.person)}",
                act=t("accounts.check_duties"),
            )


def _unattended_work(request: PageRequest) -> Iterator[Todo]:
    t = partial(text, request.user.language)
    for person in sorted(request.db.scalars(_holders(request.today))):
        departure = departure_of(request.db, request, person)
        counts = {
            holding.label: sum(thing.lost for thing in holding.find(request.db, departure))
            for holding in holdings()
            if holding.unattended
        }
        if person in departure.names and any(counts.values()):
            yield Todo(
                title=t("accounts.unattended", name=departure.names[person]),
                detail=" · ".join(f"{t(key)}: {count}" for key, count in counts.items() if count),
                path=f"/office/people/{quote(person)}/holdings",
                act=t("holdings.hand_over"),
            )


@cached_sql
def _holders(day: date) -> CompoundSelect[str]:
    return union(*(holding.unattended(day) for holding in holdings() if holding.unattended))


def _locked_devices(request: PageRequest) -> Iterator[Todo]:
    """Yield one to-do for all locked devices. Somebody sits before each and cannot sign in."""
    if marks := devices.locked_short_ids(request.site.auth, request.now):
        yield Todo(
            title=text(request.user.language, "accounts.unlock", count=len(marks)),
            detail=", ".join(marks[:NAMED]),
            path=DEVICES,
            act=text(request.user.language, "accounts.see_locked"),
            urgent=True,
        )
