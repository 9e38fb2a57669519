"""The form of a step, its undo, and its paper as a file."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from msgspec import structs
from sqlalchemy import select

from hub.catalogue import LANGUAGES, text
from hub.clock import hall_time
from hub.meeting.base import Refused
from office.kit.acts import act_key, act_once, changes_of
from office.kit.changes import revisions
from office.kit.download import download, make_file
from office.kit.rendering import paper_mark
from office.kit.written import id_in
from office.letters import flow, records
from office.letters.discretion import scrub_form, show_filled
from office.letters.forms import StepForm
from office.letters.identity import Identities
from office.letters.looking import after_look
from office.letters.papers import SERIES, official_of
from office.letters.records import PATH
from office.letters.rights import KEEP, READ
from office.letters.rules import TO_WRITER, Act, State, after
from office.letters.tables import steps
from office.official.files import official_docx, official_pdf
from office.outgoing.tables import outgoing
from office.petitions.directory import Directory
from office.registers.filling import saved

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row, RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change
    from office.letters.identity import Writer

TYPED = ("body", "notation", "text")
ASKED = {
    Act.TRANSFER: ("body",),
    Act.GUIDE: ("body",),
    Act.URGE: ("body",),
    Act.ANSWER: ("day", "notation"),
    Act.HAND_BACK: ("day",),
}
EXPLAINED = (Act.GUIDE, Act.RETURN, Act.FILE, Act.ANSWER, Act.OBJECT, Act.TELL, Act.REOPEN)
FORMATS = {"pdf": official_pdf, "docx": official_docx}
WITH_PAPERS = select(
    steps,
    outgoing.c.notation.label("number"),
    outgoing.c.day.label("dated"),
    outgoing.c.state.label("paper_state"),
).outerjoin(outgoing)


def step(ask: Ask) -> Response:
    if letter := saved(ask, partial(_form, ask), partial(_take, ask)):
        return ask.go(f"{PATH}/{letter}?done={act_key(ask)}")
    with ask.site.office.connect() as connection:
        row, form = records.asked(connection, ask, KEEP), _form(ask, connection)
        answer = (
            _last(connection, row["id"], Act.ANSWER) if row["state"] == State.ANSWERED else None
        )
    if ask.form:
        form.accepted()
    scrub_form(ask, form, row["writer"], TYPED)
    values = {"letter": row, "act": _act(ask), "answer": answer}
    return show_filled(ask, form, "step", f"{PATH}/{row['id']}", **values)


def _last(connection: Connection, letter: int, act: Act) -> Row[Any] | None:
    found = select(steps).filter_by(letter=letter, act=act).order_by(steps.c.id.desc())
    return connection.execute(found).first()


def _act(ask: Ask) -> Act:
    if ask.query.get("act") not in tuple(Act):
        raise Refused("letters.choose_step")
    return Act(ask.query["act"])


def _form(ask: Ask, connection: Connection) -> StepForm:
    row, act = records.asked(connection, ask, KEEP), _act(ask)
    after(row["state"], row["originals"], act)
    if ask.form and ask.form.get("from") != row["state"]:
        raise Refused("letters.moved_on")
    form = StepForm(ask.here.language, ask.form or None)
    form.first, form.today = row["received"], hall_time(ask.now).date()
    if act == Act.ANSWER:
        form.first = row["due_from"]  # no answer comes before it was asked for
    if not ask.form:
        form.process(None, data=_offered(connection, row, act) | {"day": form.today})
    form.body.required = act != Act.GUIDE
    form.text.required = act in EXPLAINED or (act, row["state"]) == (Act.CLOSE, State.EVALUATED)
    form.text.label.text = text(form.language, f"letters.text_{act}")
    wanted = {"text", *ASKED.get(act, ()), *(("capacity", "signer") if act in SERIES else ())}
    if (act, row["state"]) == (Act.URGE, State.MONITORING):
        wanted.remove("body")  # another body would need a transfer, and a limit of its own
    for name in form.fields.keys() - wanted:
        del form[name]
    return form


def _offered(connection: Connection, row: RowMapping, act: Act) -> dict[str, Any]:
    """Return who signed last, the body that has the matter, and the answer to pass on."""
    latest = select(steps).order_by(steps.c.id.desc()).limit(1)
    as_host = text(LANGUAGES[0], "reception.capacity")  # who signs for one day of reception only
    usual = steps.c.signer != "", steps.c.capacity != as_host
    signed = connection.execute(latest.where(*usual)).first()
    answer = _last(connection, row["id"], Act.ANSWER)
    return {
        "capacity": signed.capacity if signed else text(LANGUAGES[0], "letters.usual_capacity"),
        "signer": signed.signer if signed else "",
        "body": records.read(connection, row["earlier"])["body"] if row["earlier"] else "",
        "text": answer.text if answer and act == Act.TELL else "",
    }


def _take(ask: Ask, c: Change, form: StepForm) -> int:
    row = records.asked(c.connection, ask, KEEP)
    scrub = partial(Identities(c.connection, ask.site.doors.settings).scrub, c, row["writer"])
    values: dict[str, Any] = form.data
    values |= {name: scrub(values[name]) for name in TYPED if name in values}
    if values.get("body"):
        values["body"] = Directory(c.connection).body(values["body"])["body"]
    values.setdefault("day", form.today)
    flow.take(c, row["id"], flow.Step(act=_act(ask), **values))
    return int(row["id"])


def undo(ask: Ask) -> Response:
    def work(c: Change) -> int:
        letter = records.asked(c.connection, ask, KEEP)["id"]
        last = c.connection.execute(WITH_PAPERS.where(steps.c.letter == letter)).all()
        for made in changes_of(c.connection, ask.form.get("undo", ""), ask.session.person):
            own = {it.id for it in revisions(c.connection, made) if it.table == steps.name}
            if own != {max((it.id for it in last), default=0)}:
                raise Refused("letters.moved_on")
            c.undo(made)
        return int(letter)

    return ask.go(f"{PATH}/{act_once(ask, work)}?done={act_key(ask)}")


def paper(ask: Ask) -> Response:
    """Answer with a paper. A protected writer stands only in the copy that is sent to them."""
    with ask.site.office.connect() as connection:
        row = records.asked(connection, ask, READ)
        own = steps.c.letter == row["id"], steps.c.id == id_in(ask.path["step"])
        found = connection.execute(WITH_PAPERS.where(*own, steps.c.paper.is_not(None))).first()
        shown = Identities(connection, ask.site.doors.settings).one(row["writer"])
    if found is None or ask.path["format"] not in FORMATS:
        raise Refused("doors.no_page")
    send = partial(_send, ask, row, found, shown.protected)
    if "addressed" in ask.query and shown.protected and found.act in TO_WRITER:
        return after_look(ask, row, "paper", send)
    return send(shown.writer)


def _send(
    ask: Ask, row: RowMapping, step: Row[Any], protected: bool, writer: Writer | None
) -> Response:
    with ask.site.office.connect() as connection:
        before = WITH_PAPERS.where(steps.c.letter == row["id"], steps.c.id < step.id)
        course = [*connection.execute(before.order_by(steps.c.id)), step]
    official = official_of(row, course, writer, ask.site.council(), protected=protected)
    mark = paper_mark(ask.site.at_hand(), LANGUAGES[0])
    if step.paper_state in ("returned", "annulled"):
        mark = text(LANGUAGES[0], f"outgoing.state_{step.paper_state}")
    official = structs.replace(official, mark=mark, made_at=ask.now)
    format = ask.path["format"]
    return download(ask, make_file(FORMATS[format], official), f"{official.title}.{format}")
