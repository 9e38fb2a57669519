"""Links a signer's account at a phone signing service, and starts a batch.

`seal` names the body whose seal is used, and is "" for a person's own signature. An edition is a
paper's id with the digest of the PDF that the signer saw.
"""

from contextlib import suppress

from msgspec import msgpack, to_builtins
from sqlalchemy import Connection, select

from db.engine import write
from hub.auth.service import DAY
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.kit.connections import ServiceError, current_settings, record_error, record_success
from office.kit.formats import parse_id
from office.kit.jobs import enqueue
from office.kit.jobs.queue import queue_time
from office.kit.processes import apart
from office.papers.outgoing.tables import outgoing
from office.papers.signing.child_tasks import Occasion
from office.papers.signing.mobile import store
from office.papers.signing.mobile.accounts import Account, encrypt, read_accounts
from office.papers.signing.mobile.child_tasks import choose_credential
from office.papers.signing.mobile.connections import open_service
from office.papers.signing.mobile.jobs import SIGN, SignArgs, expected_confirmations
from office.papers.signing.mobile.services import Credential, clean_user_id, offered
from office.papers.signing.mobile.store import PATH, BatchKey, dump_error
from office.papers.signing.mobile.tables import ItemState, Phase, accounts, batches, items
from office.papers.signing.papers import SignablePaper, edition_of, holder_of
from office.papers.signing.recorded import authorized_certificate
from office.papers.signing.stamps import Holder

RETENTION = 30 * DAY


def phone_way(request: PageRequest, paper: SignablePaper) -> dict[str, object]:
    """Return the values for the signing form's phone option; none if no service is set up."""
    services = offered(request.site.auth.settings)
    if not services:
        return {}
    account = linked_account(request, _seal_of(paper))
    return {"services": services, "account": account, "typed": request.form}


def linked_account(request: PageRequest, seal: str) -> Account | None:
    """Return the user's account for a seal, or with "" for their own signature."""
    settings = request.site.auth.settings
    own = read_accounts(request.site.office, settings, person=request.session.person, seal=seal)
    return next((account for account in own if account.service in offered(settings)), None)


def link(request: PageRequest, seal: str, holder: Holder) -> Account:
    """Link the form's account, if it has a certificate with which the holder can sign."""
    service = request.form.get("phone_service", "")
    user_id = clean_user_id(request.form.get("phone_user", ""))
    _credential(request, service, user_id, holder)
    own = {"person": request.session.person, "seal": seal}
    encrypted = encrypt(request.site.auth.settings, user_id.encode()).hex()
    new = accounts.insert().values(**own, service=service, user_id=encrypted, holder=holder.name)
    with write(request.site.office) as connection:
        connection.execute(accounts.delete().filter_by(**own))
        account_id = connection.execute(new.returning(accounts.c.id)).scalar_one()
    return Account(account_id, service, user_id, holder.name)


def start_batch(request: PageRequest, shown: list[tuple[str, str]]) -> str:
    person = request.session.person
    editions = {paper: pdf for raw_id, pdf in shown if (paper := parse_id(raw_id))}
    ready = _unchanged(request, editions)
    first, holder = next(iter(ready.values()))
    seal = _seal_of(first)
    account = None if request.form.get("phone_user") else linked_account(request, seal)
    account = account or link(request, seal, holder)
    credential, is_test = _credential(request, account.service, account.user_id, holder)
    occasion = Occasion(holder, request.now, request.site.auth.settings)
    certificate = authorized_certificate(request, first, credential.chain, occasion)
    with write(request.site.office) as connection:
        if running := _running(connection, person, set(ready)):
            return f"{PATH}/{running}"
        _delete_old(connection, request.now)
        recorded = store.is_recorded(connection, person, certificate)
        signer = BatchKey(account.user_id, credential, certificate, recorded)
        new = batches.insert().values(
            person=person,
            address=request.acting_user.address,
            seal=seal,
            service=account.service,
            signer=encrypt(occasion.settings, msgpack.encode(signer)),
            is_test=is_test,
            phase=Phase.PREPARING,
            since=queue_time(connection),
            confirmations=0,
            expected=expected_confirmations(len(ready), credential.multisign, seal),
            code="",
            request="",
        )
        batch = connection.execute(new.returning(batches.c.id)).scalar_one()
        changed = {"state": ItemState.REFUSED, "error": dump_error(UserError("mobile.changed"))}
        for paper, pdf in editions.items():
            item = items.insert().values(batch=batch, paper=paper, restarts=0)
            if paper in ready:
                item = item.values(
                    pdf=pdf, state=ItemState.OPEN, holder=to_builtins(ready[paper][1])
                )
            else:
                item = item.values(pdf="", **changed)
            connection.execute(item)
        enqueue(connection, SIGN, SignArgs(batch))
    return f"{PATH}/{batch}"


def _seal_of(paper: SignablePaper) -> str:
    """Return the body whose seal the paper's next step needs, or "" for a person's signature."""
    return paper.seal if paper.may_issue else ""


def _unchanged(
    request: PageRequest, editions: dict[int, str]
) -> dict[int, tuple[SignablePaper, Holder]]:
    """Return the papers that still wait for this user as they were shown."""
    ready = {}
    for paper_id, pdf in editions.items():
        with suppress(UserError):
            paper = edition_of(request, str(paper_id), pdf)
            ready[paper_id] = (paper, holder_of(request, paper))
    if len({_seal_of(paper) for paper, _ in ready.values()}) != 1:  # one key signs them all
        raise UserError("outgoing.moved_on")
    return ready


def _credential(
    request: PageRequest, service: str, user_id: str, holder: Holder
) -> tuple[Credential, bool]:
    """Return the account's key that fits the holder, and whether it is a test key."""
    office = request.site.office
    settings = request.site.auth.settings
    try:
        listed = open_service(service, current_settings(office, settings), user_id).credentials()
    except ServiceError as error:
        if error.temporary or not request.form.get("phone_user"):  # a typo is no outage
            record_error(office, service, request.now, error)
        raise
    record_success(office, service, request.now)
    occasion = Occasion(holder, request.now, settings)
    return apart(tuple[Credential, bool], choose_credential, listed, occasion)


def _running(connection: Connection, person: str, papers: set[int]) -> int | None:
    """Return the id of the batch that an earlier copy of this form started, or None.

    Refuse if the person runs another batch, or somebody else's has one of these papers.
    """
    if batch := store.active_batch(connection, person):
        if papers <= {item.paper for item in store.items_of(connection, batch)}:
            return batch
        raise UserError("mobile.busy")
    unchanged = (outgoing.c.id == items.c.paper) & (outgoing.c.pdf == items.c.pdf)
    taken = select(items.c.id).filter_by(state=ItemState.OPEN).join(outgoing, unchanged)
    if connection.scalar(taken.where(items.c.paper.in_(papers))):
        raise UserError("mobile.taken")
    return None


def _delete_old(connection: Connection, now: int) -> None:
    old = (batches.c.phase == Phase.ENDED) & (batches.c.since < now - RETENTION)
    connection.execute(items.delete().where(items.c.batch.in_(select(batches.c.id).where(old))))
    connection.execute(batches.delete().where(old))
