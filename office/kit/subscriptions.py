"""Secret addresses from which a calendar app reads one person's events."""

from base64 import urlsafe_b64encode
from collections.abc import Iterator
from urllib.parse import urlsplit

from msgspec import Struct
from sqlalchemy import BigInteger, Column, Connection, Table, Text, select

from db.engine import write
from db.tables import office
from hub.auth import accounts
from hub.auth.audit import AuditAction, entries_about, record_audit
from hub.auth.keys import new_token, token_digest
from hub.catalogue import text
from hub.web.links import qr_data_uri
from hub.web.rendering import format_timestamp
from hub.web.requests import PageRequest
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.database.records import Record, fetch_first
from office.kit.holdings import Departure, Held, Holding
from office.kit.shortcuts import or_404


def subscription_table(name: str) -> Table:
    """Define a table of subscriptions.

    It is not logged, because an undo must not bring a revoked address back.
    """
    return Table(
        name,
        office,
        Column("person", Text, primary_key=True),
        Column("seed", Text, nullable=False),  # gives the key only together with the hub's secret
        Column("digest", Text, nullable=False, unique=True),
        Column("made_at", BigInteger, nullable=False),
    )


class Subscription(Record, frozen=True):
    person: str
    seed: str
    digest: str
    made_at: int


class Subscriptions(Struct, frozen=True):
    """One address for each person. Changing `purpose` changes every key."""

    table: Table
    purpose: str
    path: str  # with `{key}`

    def context(self, request: PageRequest) -> dict[str, str]:
        """Return the user's address as `url`, `webcal` and `picture`; all empty without one."""
        row = self._find(request, person=request.session.person)
        key = self._key(request, row.seed) if row else ""
        if row is None or token_digest(key).hex() != row.digest:  # the hub's key may have been lost
            return {"url": "", "webcal": "", "picture": ""}
        url = request.origin + self.path.format(key=key)
        webcal = urlsplit(url)._replace(scheme="webcal").geturl()
        return {"url": url, "webcal": webcal, "picture": qr_data_uri(webcal)}

    def save(self, request: PageRequest) -> None:
        """Revoke the user's address, and make a new one unless the form has `revoke`."""
        person = request.session.person

        def work(tx: Change) -> bool:
            self._revoke(request, tx, person)
            if "revoke" not in request.form:
                seed = new_token()
                digest = token_digest(self._key(request, seed)).hex()
                row = {"person": person, "seed": seed, "digest": digest, "made_at": request.now}
                tx.connection.execute(self.table.insert().values(row))
                self._audit(request, tx, AuditAction.LINK_ISSUED, person)
            return True

        run_idempotent(request, work)

    def owner(self, request: PageRequest) -> accounts.Account:
        """Return the account whose key is in the URL.

        Raise NotFound alike for a wrong key, a revoked one and a closed account.
        """
        row = or_404(self._find(request, digest=token_digest(request.path["key"]).hex()))
        account = accounts.find(request.site.auth, row.person)
        return or_404(None if account.closed else account)

    def holding(self, label: str) -> Holding:
        """Declare that the address ends when its owner leaves or loses a device."""

        def find(connection: Connection, departure: Departure) -> Iterator[Held]:
            query = select(self.table.c.made_at).filter_by(person=departure.person)
            for made_at in connection.scalars(query):
                language, at = departure.request.user.language, format_timestamp(made_at)
                title = text(language, "holdings.made_at", at=at)
                yield Held(id="feed", title=title, lost=departure.keeps_nothing, otherwise="end")

        def end(tx: Change, departure: Departure, _: str) -> None:
            self._revoke(departure.request, tx, departure.person)

        columns = [self.table.c.person]
        return Holding(
            label=label, find=find, columns=columns, end=end, is_access=True, on_devices=True
        )

    def _revoke(self, request: PageRequest, tx: Change, person: str) -> None:
        if tx.connection.execute(self.table.delete().filter_by(person=person)).rowcount:
            self._audit(request, tx, AuditAction.LINK_ENDED, person)

    def _audit(self, request: PageRequest, tx: Change, action: AuditAction, person: str) -> None:
        with write(request.site.auth.engine) as connection:
            record_audit(connection, action, tx.by, person, tx.now, purpose=str(self.table.name))

    def _find(self, request: PageRequest, **values: str) -> Subscription | None:
        """Return the subscription with these values, unless its account was closed after it began.

        Reopening an account therefore does not bring an old address back.
        """
        row = fetch_first(request.db, Subscription, select(self.table).filter_by(**values))
        if row is None:
            return None
        closings = entries_about(request.site.auth, AuditAction.ACCOUNT_CLOSED, row.person)
        return None if any(closing.at > row.made_at for closing in closings) else row

    def _key(self, request: PageRequest, seed: str) -> str:
        """Derive an address's key from its seed and the hub's secret.

        So it can be shown again for a second phone, yet a copy of the database opens nothing.
        """
        digest = request.site.auth.key.digest(self.purpose, seed.encode())
        return urlsafe_b64encode(digest).decode().rstrip("=")
