"""The pages that list the petitions waiting for a letter, make a letter, and edit the templates."""

from collections.abc import Iterator
from datetime import date

from msgspec.structs import replace
from sqlalchemy import Connection, Select, func, select
from starlette.responses import Response

from hub.catalogue import text
from hub.clock import localtime
from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.casework.petitions.answering.notifications import people_of, with_accounts
from office.casework.petitions.answering.reminders import choose_days, chosen_days
from office.casework.petitions.links import list_link
from office.casework.petitions.merged import merged_into, whole_text
from office.casework.petitions.permissions import KEEP
from office.casework.petitions.personal_data import require_checked
from office.casework.petitions.sending import batches, operations
from office.casework.petitions.sending.batches import ON_ITS_WAY, PATH, Kind, SubmittedLetter
from office.casework.petitions.sending.choices import open_choice, save_choice
from office.casework.petitions.sending.paper import build_letter
from office.casework.petitions.sending.submission import (
    SOME_LEFT,
    SUBMIT_ALL,
    SubmitArgs,
    needs_substitute,
    sender_of,
    submit_letter,
)
from office.casework.petitions.sending.tables import transfers
from office.casework.petitions.sending.texts import WORDING, WordingForm, addressee_of
from office.casework.petitions.tables import Petition
from office.council.units.addresses import address_of, remember_address
from office.council.units.tables import contacts
from office.kit.acts import run_idempotent
from office.kit.changes import Change, change
from office.kit.council.cached_sql import cached_sql
from office.kit.council.workspace import (
    for_delegation,
)
from office.kit.database.records import fetch_all
from office.kit.formats import parse_id
from office.kit.forms import EmailField, Form
from office.kit.jobs import enqueue
from office.kit.jobs.display import describe
from office.kit.jobs.tables import State as JobState
from office.kit.jobs.tables import jobs
from office.kit.paging import paginate
from office.kit.rendering import render
from office.kit.rights import actor_of, may
from office.kit.today import Todo
from office.papers.outgoing.series import own_series
from office.papers.outgoing.tables import outgoing

PAGE = 20


class AddressForm(Form):
    address = EmailField("sending.address", width=6)


def overview(request: PageRequest) -> Response:
    today = request.today
    letters = (
        batches.select_letters()
        .where(outgoing.c.series.in_(map(own_series, operations.SERIES.values())))
        .order_by(transfers.c.id.desc())
    )
    query = select(jobs).filter_by(kind=SUBMIT_ALL.name, owner=request.session.person)
    job = request.db.execute(query.order_by(jobs.c.id.desc()).limit(1)).first()
    waiting, late = (batches.batches(request.db, kind, today) for kind in Kind)
    past, paginator = paginate(request.db, request, letters.where(~ON_ITS_WAY), PAGE, first=0)
    signing = fetch_all(request.db, SubmittedLetter, letters.where(ON_ITS_WAY))
    values: dict[str, object] = {
        "reach": _addresses(request.db, waiting, request.now),
        "urged": batches.last_urged(request.db, today),
        "bodiless": request.db.scalar(select(func.count()).where(batches.BODILESS)),
        "past": past,
        "outdated": {row.id for row in signing if _is_outdated(request.db, row.id, row.kind)},
    }
    running = describe(request, job) if job and job.state != JobState.DONE else None
    lists = {"waiting": waiting, "late": late, "signing": signing, "running": running}
    values["needs_substitute"] = needs_substitute(request)
    values["some_left"] = waiting and job and (job.outcome or {}).get("key") == SOME_LEFT
    values["bodiless_path"] = list_link(state="classified", body="")
    return render(request, "sending/every.html", paginator=paginator, **lists, **values)


def _is_outdated(connection: Connection, letter: int, kind: str) -> bool:
    return any(
        batches.is_outdated(kind, row) for row in batches.petitions_in_letter(connection, letter)
    )


def _addresses(
    connection: Connection, waiting: list[batches.Batch], now: int
) -> dict[int, str | None]:
    """Return each batch's e-mail address; None where the body has accounts."""
    known = {row.name: row.address for row in connection.execute(select(contacts))}
    delegation, staffed = WORDING.read(connection)["delegation"], with_accounts(connection, now)
    return {
        batch.first: None
        if batch.unit in staffed
        else known.get(delegation if batch.central and not for_delegation() else batch.body, "")
        for batch in waiting
    }


def submit_all(request: PageRequest) -> Response:
    if needs_substitute(request):
        raise UserError("paperwork.substitute_needs_reason")
    sender = sender_of(request)

    def work(tx: Change) -> int:
        waiting = batches.batches(tx.connection, Kind.TRANSFER, localtime(tx.now).date())
        args = SubmitArgs(tuple(batch.first for batch in waiting), sender, request.user.address)
        return enqueue(tx.connection, SUBMIT_ALL, args, owner=tx.by.actor)

    run_idempotent(request, work)
    return request.redirect(PATH)


def compose(request: PageRequest) -> Response:
    """Choose a letter's petitions and address. Then submit it as it is proposed, or edit it."""
    if request.path["kind"] not in tuple(Kind):
        raise NotFound
    kind, today = Kind(request.path["kind"]), request.today
    if not (rows := batches.list_batch(request.db, kind, parse_id(request.path["id"]), today)):
        return request.redirect(PATH)  # all have their letter, as when the form came twice
    choice = open_choice(request.db, kind, rows)
    chosen = [
        petition
        for petition in rows
        if "chosen" not in request.query or petition.id in choice.petitions
    ]
    paper = build_letter(request.db, choice, chosen, request.site.council(), today)
    to = addressee_of(request.db, choice.body, choice.central)
    ticks = _checkbox_values(request.db, rows)
    merged = merged_into(request.db, ticks)
    usual = address_of(request.db, to)
    by_mail = kind is Kind.TRANSFER and not people_of(request.db, rows[0].unit, request.now)
    stored = {"address": usual if choice.address is None else choice.address}
    form, error = AddressForm(request.user.language, request.form or None, stored), None
    try:
        if request.form and (not by_mail or form.accepted()):
            address = form.data["address"] if by_mail else None
            return request.redirect(_choose(request, kind, rows, ticks, address))
    except UserError as refused:
        error = refused
    values = {"rows": rows, "paper": paper, "sender": sender_of(request), "ticks": ticks}
    values["needs_substitute"] = needs_substitute(request)
    values["texts"] = {row.id: whole_text(row, merged[row.id]) for row in rows}
    values["flagged"] = batches.flagged_texts(kind, rows)
    values |= {"form": form if by_mail else None, "refusal": error, "to": to, "kind": kind}
    values["remember"] = (
        "remember" in request.form if request.form else not usual and choice.address is None
    )
    values["ticked"] = (
        request.form_lists.get("row", ())
        if form.errors or error
        else [ticks[row.id] for row in chosen]
    )
    return render(request, "sending/compose.html", **values)


def _checkbox_values(connection: Connection, rows: list[Petition]) -> dict[int, str]:
    """Return by petition its checkbox value: its id and its fingerprint.

    So a petition that changed after it was shown is not submitted.
    """
    return {id: f"{id}:{mark}" for id, mark in batches.marks(connection, rows).items()}


def _choose(
    request: PageRequest,
    kind: Kind,
    shown: list[Petition],
    ticks: dict[int, str],
    address: str | None,
) -> str:
    """Save the form and return the letter's page. Submit it, unless it needs words or a reason."""
    site, ticked = request.site, set(request.form_lists.get("row", ()))
    rows = [petition for petition in shown if ticks[petition.id] in ticked]
    if not ticked or len(rows) < len(ticked):
        raise UserError("sending.changed_meanwhile" if ticked else "sending.tick_first")
    # The page has one tick for all its petitions. It is needless if the flagged ones are left out.
    if batches.flagged_texts(kind, rows):
        require_checked(batches.flagged_texts(kind, shown), request.form)
    with change(site.office, request.acting_user, request.now) as tx:
        choice = open_choice(tx.connection, kind, shown)
        to = addressee_of(tx.connection, choice.body, choice.central)
        if address is not None and request.form.get("remember"):
            remember_address(tx, to, address)
        is_usual = address == address_of(tx.connection, to)
        choice = save_choice(tx, replace(choice, address=None if is_usual else address), rows)
    with site.office.connect() as connection:
        paper = build_letter(connection, choice, rows, site.council(), request.today)
    if not ("edit" in request.form or paper.outdated or needs_substitute(request)):
        by, sender = request.acting_user, sender_of(request)
        submit_letter(site.office, site.auth.settings, paper, sender, by, request.now)
    return paper.path


def wording_page(request: PageRequest) -> Response:
    language = request.user.language
    stored = WORDING.read(request.db) | chosen_days(request.db)
    form = WordingForm(language, request.form or None, stored)
    if request.form and form.accepted():
        with change(request.site.office, request.acting_user, request.now) as tx:
            WORDING.save(tx, form.data)
            choose_days(tx, form.data["before"], form.data["after"])
        return request.redirect(PATH)
    values = {"wording": WORDING, "signers": [sender_of(request)], "parent": PATH}
    return render(request, "outgoing/wording.html", form=form, **values)


@cached_sql
def _count_unsent(day: date) -> Select[int]:
    return select(func.count()).where(batches.waiting(Kind.TRANSFER, day))


def count(request: PageRequest) -> int:
    return request.db.execute(_count_unsent(request.today)).scalar_one()


def today(request: PageRequest) -> Iterator[Todo]:
    if may(actor_of(request), KEEP, None) and (waiting := count(request)):
        title = text(request.user.language, "sending.todo", count=waiting)
        yield Todo(title=title, path=PATH, act=text(request.user.language, "sending.make_transfer"))
