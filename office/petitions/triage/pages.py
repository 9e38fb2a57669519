"""One petition at a time: the guess with its reasons, and the clerk's decision."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.catalogue import text
from hub.clock import hall_time
from hub.meeting.base import Refused
from office.deadlines.counting import Deadlines, told
from office.kit.acts import act_key, act_once, changes_of
from office.kit.changes import revisions, version
from office.kit.rendering import show
from office.kit.tables.words import plain
from office.kit.written import id_in
from office.petitions import records
from office.petitions.answering.tables import declined
from office.petitions.directory import Directory
from office.petitions.likeness.sweeping import undecided_twin
from office.petitions.rules import State, deadline_code, has_number
from office.petitions.tables import petitions
from office.petitions.triage import pile
from office.petitions.triage.asking import question_of
from office.petitions.triage.forms import CHOICES, LETTER, LEVELS, TriageForm
from office.petitions.triage.guessing import Guesser
from office.petitions.triage.reasons import reasons

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change, Revision
    from office.petitions.triage.guessing import Guess


def next_one(ask: Ask) -> Response:
    way = pile.Way.of(ask)
    with ask.site.office.connect() as connection:
        if row := way.next_after(connection, id_in(ask.query.get("after", ""))):
            return _show(connection, ask, row)
        left, done = way.left(connection), _done(connection, ask)
    return show(ask, "triage/end.html", left=left, done=done, way=way)


def one(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        return _show(connection, ask, pile.open_row(connection, ask))


def decide(ask: Ask) -> Response:
    """Classify; sending is a person's later act."""
    petition = id_in(ask.path["id"])
    if ask.form.get("level") == LETTER:
        return ask.go(f"{records.PATH}/{petition}/letter")
    form, refusal = TriageForm(ask.here.language, ask.form), None
    if _other_level(ask):
        refusal = Refused("triage.check_body")
    elif form.accepted():
        try:
            act_once(ask, partial(_classify, ask, form))
        except Refused as refused:
            refusal = refused
        else:
            return ask.go(_onwards(ask, petition))
    with ask.site.office.connect() as connection:
        return _show(connection, ask, pile.open_row(connection, ask), form, refusal)


def _other_level(ask: Ask) -> bool:
    """Without the page's script, another level comes with the body proposed for the first."""
    said = ask.form.get
    return said("level") != said("for_level") and said("body") == said("proposed") != ""


def _classify(ask: Ask, form: TriageForm, c: Change) -> int:
    row, said = pile.open_row(c.connection, ask), form.data
    c.expect(petitions, row["id"], id_in(ask.form.get("seen", "")))
    directory = Directory(c.connection)
    named = directory.field(said["field"]) | directory.body(said["body"])
    records.move(c, row["id"], State.CLASSIFIED, **said | named)
    return int(row["id"])


def _onwards(ask: Ask, petition: int) -> str:
    return f"{pile.PILE}?after={petition}&{pile.Way.of(ask).query(1)}&done={act_key(ask)}"


def undo(ask: Ask) -> Response:
    def take_back(c: Change) -> int:
        made = _decision(c.connection, ask, ask.form.get("undo", ""))
        if made is None:
            raise Refused("data.not_yours")
        c.undo(made.change)
        return int(made.id)

    petition = act_once(ask, take_back)
    return ask.go(f"{records.PATH}/{petition}/triage?{pile.Way.of(ask).query(-1)}&undone")


def _decision(connection: Connection, ask: Ask, act: str) -> Revision | None:
    """Return the visitor's act if it classified one petition, did no more, and still stands."""
    made = changes_of(connection, act, ask.session.person)
    done = revisions(connection, made[0]) if made else []
    if len(done) != 1 or done[0].table != petitions.name:
        return None
    before, after = done[0].before, done[0].after
    return done[0] if before and after and after["state"] == State.CLASSIFIED else None


def _done(connection: Connection, ask: Ask) -> dict[str, Any] | None:
    act = ask.query.get("done", "")
    made = _decision(connection, ask, act)
    return {"act": act, "row": made.after} if made else None


def _show(
    connection: Connection,
    ask: Ask,
    row: RowMapping,
    form: TriageForm | None = None,
    refusal: Refused | None = None,
) -> Response:
    guesser, language = Guesser(connection, hall_time(ask.now).date()), ask.here.language
    back = select(declined).filter_by(petition=row["id"]).order_by(declined.c.id)
    refusing = connection.execute(back).all()
    guess = guesser.guess(row["text"], row, without=row["id"], but={it.body for it in refusing})
    values = _begun(row, guess) if form is None else _typed(ask, form, guess)
    return show(
        ask,
        "triage/one.html",
        200 if form is None else 400,
        **_around(connection, ask, row),
        **_offered(guesser, guess, values),
        values=values,
        errors={it.name: it.errors for it in form} if form else {},
        refusal=refusal,
        guess=guess,
        refusing=refusing,
        reasons=reasons(language, guess, guesser.usual_body(guess.field)),
    )


def _begun(row: RowMapping, guess: Guess) -> dict[str, str]:
    """What a person or a file has said already comes before the guess.

    One Enter must not hand what may be a denunciation, name and all, to a department.
    """
    denounces = any(it.meaning == "denunciation" for it in guess.grounds.letter)
    if denounces and row["state"] == State.RECEIVED:
        field = row["field"] or guess.field
        return {"level": LETTER, "field": field, "body": "", "helping": row["helping"]}
    level = row["level"] if row["level"] in LEVELS else guess.level
    helping = row["helping"] if row["body"] else row["helping"] or guess.helping
    body = row["body"] or guess.bodies[level]
    return {"level": level, "field": row["field"] or guess.field, "body": body, "helping": helping}


def _typed(ask: Ask, form: TriageForm, guess: Guess) -> dict[str, str]:
    values = {name: ask.form.get(name, "") for name in form.fields}
    if values["level"] not in LEVELS:
        return values | {"level": guess.level}
    return values | {"body": guess.bodies[values["level"]]} if _other_level(ask) else values


def _offered(guesser: Guesser, guess: Guess, values: dict[str, str]) -> dict[str, object]:
    directory = guesser.directory
    names = sorted((it.name for it in directory.fields.values()), key=plain)
    return {
        "choices": CHOICES,
        "bodies": guess.bodies | {values["level"]: values["body"]},
        "fields": {
            name: (guesser.usual_body(name), directory.field(name)["committee"])
            for name in filter(None, (*names, values["field"]))
        },
        "units": sorted({it.name for it in guesser.units if it.kind != "group"}, key=plain),
    }


def _around(connection: Connection, ask: Ask, row: RowMapping) -> dict[str, object]:
    deadlines, today, language = Deadlines(connection), hall_time(ask.now).date(), ask.here.language
    way = pile.Way.of(ask)
    dues = {it: told(language, deadlines.due(deadline_code(it), today)) for it in LEVELS}
    return {
        "row": row,
        "seen": version(connection, petitions, row["id"]),
        "place": way.place_of(connection, row["id"]),
        "way": way,
        "done": _done(connection, ask),
        "undone": "undone" in ask.query,
        "twin": undecided_twin(connection, row["id"]),
        "personal": has_number(row["text"]),
        "asked": question_of(connection, row["id"]),
        "dues": {it: text(language, "triage.due", told=its) for it, its in dues.items()},
    }
