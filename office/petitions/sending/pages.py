"""What waits to be sent or urged, the making of a letter, and the wording of all."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec import to_builtins
from sqlalchemy import func, select

from hub.catalogue import text
from hub.clock import hall_time
from hub.meeting.base import Refused
from office.kit.acts import act_once
from office.kit.changes import change
from office.kit.download import make_file
from office.kit.forms import EmailField, Form
from office.kit.jobs import enqueue
from office.kit.jobs.tables import State as JobState
from office.kit.jobs.tables import jobs
from office.kit.jobs.telling import describe
from office.kit.rendering import show
from office.kit.rights import actor_of, may
from office.kit.today import Todo
from office.kit.written import id_in
from office.outgoing.letters import typeset
from office.petitions.answering.reminding import choose_days, chosen_days
from office.petitions.answering.telling import people_of, with_accounts
from office.petitions.links import list_link
from office.petitions.rights import KEEP
from office.petitions.sending import batches, flow
from office.petitions.sending.batches import ON_ITS_WAY, PATH, Kind
from office.petitions.sending.paper import addressee_of, official_of, sender_of
from office.petitions.sending.tables import contacts, transfers
from office.petitions.sending.wording import WORDING, WordingForm

if TYPE_CHECKING:
    from collections.abc import Iterator

    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change

PAGE = 20


class AddressForm(Form):
    address = EmailField("sending.address", width=6)


def every(ask: Ask) -> Response:
    today, page = hall_time(ask.now).date(), id_in(ask.query.get("page", ""))
    letters = batches.letters().order_by(transfers.c.id.desc())
    past = letters.where(~ON_ITS_WAY).limit(PAGE + 1).offset(page * PAGE)
    own = select(jobs).filter_by(kind=flow.SUBMIT_ALL.name, owner=ask.session.person)
    with ask.site.office.connect() as connection:
        job = connection.execute(own.order_by(jobs.c.id.desc()).limit(1)).first()
        waiting, late = (batches.batches(connection, kind, today) for kind in Kind)
        signing = connection.execute(letters.where(ON_ITS_WAY)).all()
        values: dict[str, object] = {
            "reach": _reach(connection, waiting, ask.now),
            "urged": batches.last_urged(connection, today),
            "bodiless": connection.scalar(select(func.count()).where(batches.BODILESS)),
            "past": connection.execute(past).all(),
            "outdated": {one.id for one in signing if _is_outdated(connection, one.id, one.kind)},
        }
    running = describe(ask, job) if job and job.state != JobState.DONE else None
    lists = {"waiting": waiting, "late": late, "signing": signing, "running": running}
    values["bodiless_path"] = list_link(state="classified", body="")
    return show(ask, "sending/every.html", 200, page=page, size=PAGE, **lists, **values)


def _is_outdated(connection: Connection, letter: int, kind: str) -> bool:
    return any(batches.is_outdated(kind, one) for one in batches.named_in(connection, letter))


def _reach(connection: Connection, waiting: list[batches.Batch], now: int) -> dict[int, str | None]:
    """Return each batch's e-mail address; None where the body has accounts."""
    known = {one.name: one.address for one in connection.execute(select(contacts))}
    delegation, staffed = WORDING.read(connection)["delegation"], with_accounts(connection, now)
    return {
        one.first: None
        if one.unit in staffed
        else known.get(delegation if one.central else one.body, "")
        for one in waiting
    }


def submit_all(ask: Ask) -> Response:
    def work(c: Change) -> int:
        waiting = batches.batches(c.connection, Kind.TRANSFER, hall_time(c.now).date())
        args = {"firsts": [one.first for one in waiting], "address": ask.here.address}
        sender = to_builtins(sender_of(ask, c.connection))
        return enqueue(c.connection, flow.SUBMIT_ALL, args | {"sender": sender}, owner=c.by.actor)

    act_once(ask, work)
    return ask.go(PATH)


def compose(ask: Ask) -> Response:
    """Show the letter for one body, or submit it with the petitions that are ticked."""
    if ask.path["kind"] not in tuple(Kind):
        raise Refused("doors.no_page")
    kind, today = Kind(ask.path["kind"]), hall_time(ask.now).date()
    with ask.site.office.connect() as connection:
        if not (rows := batches.rows_of(connection, kind, id_in(ask.path["id"]), today)):
            return ask.go(PATH)  # all have their letter, as when the form came twice
        sender, to = sender_of(ask, connection), addressee_of(connection, rows[0])
        stored = {"address": batches.address_of(connection, to)}
        by_mail = kind is Kind.TRANSFER and not people_of(connection, rows[0]["unit"], ask.now)
        official = official_of(connection, kind, rows, sender, ask.now)
    form, refusal = AddressForm(ask.here.language, ask.form or None, stored), None
    try:
        if ask.form and (not by_mail or form.accepted()):
            return ask.go(f"{PATH}/{_submit(ask, kind, rows, form if by_mail else None)}")
    except Refused as refused:
        refusal = refused
    values = {"rows": rows, "official": official, "sender": sender, "tick": _tick, "kind": kind}
    values |= {"form": form if by_mail else None, "refusal": refusal, "to": to}
    values["ticked"] = ask.ticked.get("row", ()) if form.errors else ()
    return show(ask, "sending/compose.html", 400 if refusal or form.errors else 200, **values)


def _tick(row: RowMapping) -> str:
    """Name a petition as it was shown: nobody submits what they have not seen."""
    return f"{row['id']}:{batches.mark(row)}"


def _submit(ask: Ask, kind: Kind, shown: list[RowMapping], form: AddressForm | None) -> int | None:
    ticked = set(ask.ticked.get("row", ()))
    rows = [one for one in shown if _tick(one) in ticked]
    if not ticked or len(rows) < len(ticked):
        raise Refused("sending.changed_meanwhile" if ticked else "sending.tick_first")
    with ask.site.office.connect() as connection:
        official = official_of(connection, kind, rows, sender_of(ask, connection), ask.now)
    files = typeset(ask.site.office, ask.site.doors.settings, official, make_file)

    def work(c: Change) -> int:
        if form is not None:
            flow.remember_address(c, addressee_of(c.connection, rows[0]), form.data["address"])
        return flow.hand_in(c, flow.Typeset(kind, rows, official, *files))

    return act_once(ask, work)


def wording(ask: Ask) -> Response:
    language = ask.here.language
    with ask.site.office.connect() as connection:
        stored, sender = (
            WORDING.read(connection) | chosen_days(connection),
            sender_of(ask, connection),
        )
    form = WordingForm(language, ask.form or None, stored)
    if ask.form and form.accepted():
        with change(ask.site.office, ask.by, ask.now) as c:
            WORDING.save(c, form.data)
            choose_days(c, form.data["before"], form.data["after"])
        return ask.go(PATH)
    values = {"form": form, "slots": WORDING.spelled(language).values(), "sender": sender}
    return show(ask, "sending/wording.html", 400 if form.errors else 200, **values)


def count(ask: Ask) -> int:
    waiting = batches.waiting(Kind.TRANSFER, hall_time(ask.now).date())
    with ask.site.office.connect() as connection:
        return connection.execute(select(func.count()).where(waiting)).scalar_one()


def today(ask: Ask) -> Iterator[Todo]:
    if may(actor_of(ask), KEEP, None) and (waiting := count(ask)):
        title = text(ask.here.language, "sending.todo", count=waiting)
        yield Todo(title=title, path=PATH, act=text(ask.here.language, "sending.make_transfer"))
