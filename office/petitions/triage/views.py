"""One petition at a time: the guess with its reasons, and the clerk's decision."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.catalogue import text
from hub.clock import localtime
from hub.errors import UserError
from office.deadlines.calculator import Deadlines, describe_deadline
from office.kit.acts import run_idempotent, submission_key, undoable_changes
from office.kit.changes import revisions, version
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.kit.tables.words import normalize_text
from office.petitions import store
from office.petitions.answering.tables import declined
from office.petitions.directory import Directory
from office.petitions.likeness.jobs import undecided_twin
from office.petitions.rules import Level, State, deadline_code, has_number
from office.petitions.tables import petitions
from office.petitions.triage import queue
from office.petitions.triage.clarification_views import question_of
from office.petitions.triage.forms import CHOICES, LETTER, LEVELS, TriageForm
from office.petitions.triage.reasons import cautions, reasons
from office.petitions.triage.rules import REQUIRED_PERCENT, Kind
from office.petitions.triage.suggestions import Guesser, own_level

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change, Revision
    from office.petitions.triage.suggestions import Guess


def next_one(request: PageRequest) -> Response:
    way = queue.Way.of(request)
    with request.site.office.connect() as connection:
        if row := way.next_after(connection, parse_id(request.query.get("after", ""))):
            return _render_page(connection, request, row)
        left, done = way.left(connection), _done(connection, request)
    return render(request, "triage/end.html", left=left, done=done, way=way)


def one(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        return _render_page(connection, request, queue.open_row(connection, request))


def accuracy(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        replay = Guesser(connection, localtime(request.now).date()).replay
    return render(request, "triage/accuracy.html", replay=replay, required=REQUIRED_PERCENT)


def decide(request: PageRequest) -> Response:
    """Classify; sending is a person's later act."""
    petition = parse_id(request.path["id"])
    if request.form.get("level") == LETTER:
        return request.redirect(f"{store.PATH}/{petition}/letter")
    form, error = TriageForm(request.user.language, request.form), None
    if _other_level(request):
        error = UserError("triage.check_body")
    elif form.accepted():
        try:
            run_idempotent(request, partial(_classify, request, form))
        except UserError as refused:
            error = refused
        else:
            return request.redirect(_onwards(request, petition))
    with request.site.office.connect() as connection:
        return _render_page(connection, request, queue.open_row(connection, request), form, error)


def _other_level(request: PageRequest) -> bool:
    """Without the page's script, another level comes with the body proposed for the first."""
    said = request.form.get
    changed = said("level") in LEVELS and said("level") != said("for_level")
    # A body that was there before any level came from a person or a file.
    proposed = said("proposed") if said("for_level") else ""
    return changed and said("body") == proposed


def _classify(request: PageRequest, form: TriageForm, tx: Change) -> int:
    row, said = queue.open_row(tx.connection, request), form.data
    tx.expect(petitions, row["id"], parse_id(request.form.get("seen", "")))
    directory = Directory(tx.connection)
    named = directory.field(said["field"]) | directory.body(said["body"])
    store.move(tx, row["id"], State.CLASSIFIED, **said | named)
    return int(row["id"])


def _onwards(request: PageRequest, petition: int) -> str:
    progress = queue.Way.of(request).query(1)
    return f"{queue.PILE}?after={petition}&{progress}&done={submission_key(request)}"


def undo(request: PageRequest) -> Response:
    def take_back(tx: Change) -> int:
        revision = _decision(tx.connection, request, request.form.get("undo", ""))
        if revision is None:
            raise UserError("data.not_yours")
        tx.undo(revision.change)
        return int(revision.id)

    petition = run_idempotent(request, take_back)
    return request.redirect(
        f"{store.PATH}/{petition}/triage?{queue.Way.of(request).query(-1)}&undone"
    )


def _decision(connection: Connection, request: PageRequest, action: str) -> Revision | None:
    """Return the visitor's act if it classified one petition, did no more, and still stands."""
    result = undoable_changes(connection, action, request.session.person)
    done = revisions(connection, result[0]) if result else []
    if len(done) != 1 or done[0].table != petitions.name:
        return None
    before, after = done[0].before, done[0].after
    return done[0] if before and after and after["state"] == State.CLASSIFIED else None


def _done(connection: Connection, request: PageRequest) -> dict[str, Any] | None:
    action = request.query.get("done", "")
    revision = _decision(connection, request, action)
    return {"act": action, "row": revision.after} if revision else None


def _render_page(
    connection: Connection,
    request: PageRequest,
    row: RowMapping,
    form: TriageForm | None = None,
    refusal: UserError | None = None,
) -> Response:
    guesser, language = Guesser(connection, localtime(request.now).date()), request.user.language
    back = select(declined).filter_by(petition=row["id"]).order_by(declined.c.id)
    refusing = connection.execute(back).all()
    declining = {entry.body for entry in refusing}
    guess = guesser.guess(row["text"], row, without=row["id"], but=declining)
    values = _begun(row, guess) if form is None else _form_values(request, form, guess)
    # Choosing the level may fill in the rest, so it is asked for alone.
    checked = [entry for entry in form or () if values["level"] or entry.name == "level"]
    return render(
        request,
        "triage/one.html",
        200 if form is None else 400,
        **_around(connection, request, row),
        **_offered(guesser, guess, values, declining),
        values=values,
        errors={entry.name: entry.errors for entry in checked},
        refusal=refusal,
        guess=guess,
        refusing=refusing,
        reasons=list(reasons(language, guess)),
        cautions=list(cautions(language, guess)),
    )


def _begun(row: RowMapping, guess: Guess) -> dict[str, str]:
    """What a person or a file has said already comes before the guess.

    One Enter must not hand what may be a denunciation, name and all, to a department.
    """
    denounces = any(phrase_match.meaning == "denunciation" for phrase_match in guess.letter)
    if denounces and row["state"] == State.RECEIVED:
        field = row["field"] or guess.field
        return {"level": LETTER, "field": field, "body": "", "helping": row["helping"]}
    if row["level"] in LEVELS:
        level, body = row["level"], row["body"] or guess.bodies.get(row["level"], "")
    elif row["body"] and row["body"] != guess.body:  # it may belong to another level
        level, body = "", row["body"]
    else:
        level, body = guess.level, guess.body
    helping = row["helping"] if row["body"] else row["helping"] or guess.helping
    return {"level": level, "field": row["field"] or guess.field, "body": body, "helping": helping}


def _form_values(request: PageRequest, form: TriageForm, guess: Guess) -> dict[str, str]:
    values = {name: request.form.get(name, "") for name in form.fields}
    if values["level"] not in LEVELS:
        return values | {"level": ""}
    if _other_level(request):
        values["body"] = guess.bodies.get(values["level"], "")
    return values


def _offered(
    guesser: Guesser, guess: Guess, values: dict[str, str], declining: set[str]
) -> dict[str, object]:
    subjects = guesser.directory.fields.values()
    names = sorted((subject.name for subject in subjects), key=normalize_text)
    return {
        "choices": CHOICES,
        "bodies": guess.bodies | ({values["level"]: values["body"]} if values["body"] else {}),
        "fields": {
            name: _field_bodies(guesser, name, declining)
            for name in filter(None, (*names, values["field"]))
        },
        "units": sorted(guesser.known_bodies(), key=normalize_text),
    }


def _field_bodies(guesser: Guesser, field: str, declining: set[str]) -> dict[Level, str]:
    """Choosing a field fills in its body, at the levels where the council follows its list."""
    usual = {
        own_level(): guesser.usual_body(field),
        Level.COUNCIL: guesser.directory.field(field)["committee"],
    }
    return {
        level: body
        for level, body in usual.items()
        if guesser.replay.body_records[level][Kind.FIELD].trusted and body not in declining
    }


def _around(connection: Connection, request: PageRequest, row: RowMapping) -> dict[str, object]:
    deadlines, today, language = (
        Deadlines(connection),
        localtime(request.now).date(),
        request.user.language,
    )
    way = queue.Way.of(request)
    dues = {
        value: describe_deadline(language, deadlines.due(deadline_code(value), today))
        for value in LEVELS
    }
    return {
        "row": row,
        "seen": version(connection, petitions, row["id"]),
        "place": way.place_of(connection, row["id"]),
        "way": way,
        "done": _done(connection, request),
        "undone": "undone" in request.query,
        "twin": undecided_twin(connection, request.site.auth.settings, row),
        "personal": has_number(row["text"]),
        "asked": question_of(connection, row["id"]),
        "dues": {value: text(language, "triage.due", told=its) for value, its in dues.items()},
    }
