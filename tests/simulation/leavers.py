"""Checks that no open work, key, permit, link or sign-in belongs only to somebody who has left.

The reports on a leaver's tasks are in `check_work`.
"""

from collections.abc import Iterator

from sqlalchemy import Connection, text

from hub.auth import accounts, sessions
from hub.auth.audit import AuditAction, entries_about
from tests.simulation.council import Council, opens
from tests.simulation.people import LEAVER

KEYS = text(
    "SELECT api_key.*, actor FROM api_key JOIN office_change_row line ON line.before IS NULL"
    " AND line.table_name = 'api_key' AND line.row_id = CAST(api_key.id AS TEXT)"
    " JOIN office_change ON office_change.id = line.change WHERE revoked_on IS NULL"
)
PERMITS = text(
    "SELECT id, EXISTS (SELECT 1 FROM office_change WHERE actor = letter_permit.id"
    " AND office_change.at >= letter_permit.at) FROM letter_permit"
)
COPIES = (
    "SELECT link.id, actor FROM {0}_link link JOIN assignment_event event ON event.kind = '{0}'"
    " AND event.link = link.id AND action IN ('granted', 'handed_over')"
    " WHERE address = '' AND revoked_at IS NULL"
    " AND link.id IN (SELECT link FROM {0}_link_key WHERE expires_at > :now) ORDER BY event.id"
)
TO_SIGN = text(
    "SELECT paper.id, person, submitted_at FROM outgoing_paper paper JOIN outgoing_signer"
    " ON outgoing = paper.id WHERE state = 'signing' AND signed_at IS NULL"
)
INCOMING = text(
    "SELECT id, assignee FROM incoming_paper WHERE state = 'assigned'"
    " AND 'document:' || id NOT IN (SELECT subject FROM task)"
)


def check_leavers(council: Council) -> None:
    everybody = accounts.list_accounts(council.server.app.doors)
    closed = {account.person for account in everybody if account.closed}
    left = closed | {person.id for person in council.people.with_role(LEAVER)}
    with council.server.office.connect() as connection:
        found = [
            *_access(council, connection, closed, left),
            *_work(council, connection, closed, left),
        ]
    for what, person, detail in found:
        council.report(f"left behind: {what}", f"{person} has left, and still has {detail}")


def _access(
    council: Council, connection: Connection, closed: set[str], left: set[str]
) -> Iterator[tuple[str, str, str]]:
    server, (administrator, *_) = council.server, council.people.with_role("administrator")
    for person in sorted(closed):
        if sessions.of_person(server.app.doors, person, server.clock.now):
            yield "a sign-in", person, "a device"
    for key in connection.execute(KEYS).mappings().all():
        if (person := key.get("owner") or key["actor"]) in left:
            row = f"//tr[td[.='…{key['ending']}']][not(contains(., 'Ngừng'))]"
            if council.open(administrator, "/office/centre/keys").tree.xpath(row):
                yield "an API key", person, key["name"]
    for person, has_worked in connection.execute(PERMITS).all():
        if person in closed or (person in left and has_worked):
            listed = f"//form[contains(@action, 'revoke')]//*[@value='{person}']"
            if council.open(administrator, "/office/letters/looks").tree.xpath(listed):
                yield "a permit", person, "the permit to see denouncers"
    for kind in ("task", "petition", "feedback"):
        holders = connection.execute(text(COPIES.format(kind)), {"now": server.clock.now})
        for link, person in dict(holders.all()).items():
            if person in left:
                yield "a copied link", person, f"{kind} link {link}"


def _work(
    council: Council, connection: Connection, closed: set[str], left: set[str]
) -> Iterator[tuple[str, str, str]]:
    for paper, person, submitted_at in connection.execute(TO_SIGN).all():
        closings = entries_about(council.server.app.doors, AuditAction.ACCOUNT_CLOSED, person)
        if person in closed and any(closing.at > submitted_at for closing in closings):
            yield "a paper to sign", person, f"outgoing paper {paper}"
    papers = {f"/office/incoming/{id}": it for id, it in connection.execute(INCOMING) if it in left}
    if papers:
        today = council.open(council.people.with_role("administrator")[0], "/office")
        if opens(today) and "của người đã thôi" not in today.words():
            for path, person in papers.items():
                yield "an incoming document", person, f"{path}, which is on nobody's Today"
