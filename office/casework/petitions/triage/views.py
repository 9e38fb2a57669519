"""The pages on which a clerk classifies petitions, one at a time.

`LETTER` is chosen for a complaint or denunciation, which belongs in another register.
"""

from functools import partial
from typing import Any

from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.catalogue import text
from hub.clock import localtime
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.casework.petitions import store
from office.casework.petitions.answering.tables import DeclinedPetition, declined
from office.casework.petitions.directory import Directory
from office.casework.petitions.likeness.jobs import undecided_twin
from office.casework.petitions.rules import Level, State, deadline_code, has_number
from office.casework.petitions.tables import Petition, petitions
from office.casework.petitions.triage import queue
from office.casework.petitions.triage.clarification_views import question_of
from office.casework.petitions.triage.forms import CHOICES, LETTER, LEVELS, TriageForm
from office.casework.petitions.triage.reasons import cautions, reasons
from office.casework.petitions.triage.rules import REQUIRED_PERCENT, Kind
from office.casework.petitions.triage.suggestions import Guess, Guesser, own_level
from office.council.deadlines.calculator import describe_deadline, load_deadlines
from office.kit.acts import run_idempotent, submission_key, undoable_changes
from office.kit.changes import Change, Revision, revisions, version
from office.kit.database.records import fetch_all
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.kit.tabular.words import normalize_text


def next_page(request: PageRequest) -> Response:
    progress = queue.Progress.of(request)
    if petition := progress.next_after(request.db, parse_id(request.query.get("after", ""))):
        return _render_page(request, petition)
    left, done = progress.left(request.db), _done(request)
    return render(request, "triage/end.html", left=left, done=done, way=progress)


def petition_page(request: PageRequest) -> Response:
    return _render_page(request, queue.get_unsent_petition(request.db, request))


def accuracy(request: PageRequest) -> Response:
    replay = Guesser(request.db, localtime(request.now).date()).replay
    return render(request, "triage/accuracy.html", replay=replay, required=REQUIRED_PERCENT)


def decide(request: PageRequest) -> Response:
    """Classify a petition and go on to the next. It is sent later, in a letter."""
    petition = parse_id(request.path["id"])
    if request.form.get("level") == LETTER:
        return request.redirect(f"{store.PATH}/{petition}/letter")
    form, error = TriageForm(request.user.language, request.form), None
    if _has_stale_body(request):
        error = UserError("triage.check_body")
    elif form.accepted():
        try:
            run_idempotent(request, partial(_classify, request, form))
        except UserError as refused:
            error = refused
        else:
            return request.redirect(_next_path(request, petition))
    return _render_page(request, queue.get_unsent_petition(request.db, request), form, error)


def _has_stale_body(request: PageRequest) -> bool:
    """Return whether the level was changed but the body proposed for the old one was kept.

    That happens when the page's script does not run.
    """
    sent = request.form.get
    changed = sent("level") in LEVELS and sent("level") != sent("for_level")
    # A body that was there before any level came from a person or a file.
    proposed = sent("proposed") if sent("for_level") else ""
    return changed and sent("body") == proposed


def _classify(request: PageRequest, form: TriageForm, tx: Change) -> int:
    petition, sent = queue.get_unsent_petition(tx.connection, request), form.data
    tx.expect(petitions, petition.id, parse_id(request.form.get("seen", "")))
    directory = Directory(tx.connection)
    named = directory.field(sent["field"]) | directory.body(sent["body"])
    store.move(tx, petition.id, State.CLASSIFIED, **sent | named)
    return petition.id


def _next_path(request: PageRequest, petition: int) -> str:
    progress = queue.Progress.of(request).query(1)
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
        f"{store.PATH}/{petition}/triage?{queue.Progress.of(request).query(-1)}&undone"
    )


def _decision(connection: Connection, request: PageRequest, action: str) -> Revision | None:
    """Return the logged change of the user's action if it only classified one petition.

    Return None for any other action, and for one that cannot be undone.
    """
    result = undoable_changes(connection, action, request.session.person)
    done = revisions(connection, result[0]) if result else []
    if len(done) != 1 or done[0].table != petitions.name:
        return None
    before, after = done[0].before, done[0].after
    return done[0] if before and after and after["state"] == State.CLASSIFIED else None


def _done(request: PageRequest) -> dict[str, Any] | None:
    """Return the action in `?done=` and the petition's values after it, for the undo strip."""
    action = request.query.get("done", "")
    revision = _decision(request.db, request, action)
    return {"act": action, "row": revision.after} if revision else None


def _render_page(
    request: PageRequest,
    petition: Petition,
    form: TriageForm | None = None,
    refusal: UserError | None = None,
) -> Response:
    guesser, language = Guesser(request.db, localtime(request.now).date()), request.user.language
    back = select(declined).filter_by(petition=petition.id).order_by(declined.c.id)
    refusing = fetch_all(request.db, DeclinedPetition, back)
    declining = {entry.body for entry in refusing}
    place = {"commune": petition.commune, "place": petition.place}
    guess = guesser.guess(petition.text, place, without=petition.id, but=declining)
    values = (
        _initial_values(petition, guess) if form is None else _form_values(request, form, guess)
    )
    # Choosing the level may fill in the rest, so it is asked for alone.
    checked = [entry for entry in form or () if values["level"] or entry.name == "level"]
    return render(
        request,
        "triage/one.html",
        200 if form is None else 400,
        **_page_context(request, petition),
        **_offered(guesser, guess, values, declining),
        values=values,
        errors={entry.name: entry.errors for entry in checked},
        refusal=refusal,
        guess=guess,
        refusing=refusing,
        reasons=list(reasons(language, guess)),
        cautions=list(cautions(language, guess)),
    )


def _initial_values(petition: Petition, guess: Guess) -> dict[str, str]:
    """Return the form's initial values. What a person or a file has said comes before the guess.

    A likely denunciation starts as a letter, so that one Enter cannot hand it, name and all, to a
    department.
    """
    denounces = any(phrase_match.meaning == "denunciation" for phrase_match in guess.letter)
    if denounces and petition.state == State.RECEIVED:
        field = petition.field or guess.field
        return {"level": LETTER, "field": field, "body": "", "helping": petition.helping}
    if petition.level in LEVELS:
        level, body = petition.level, petition.body or guess.bodies.get(petition.level, "")
    elif petition.body and petition.body != guess.body:  # it may belong to another level
        level, body = "", petition.body
    else:
        level, body = guess.level, guess.body
    helping = petition.helping if petition.body else petition.helping or guess.helping
    return {
        "level": level,
        "field": petition.field or guess.field,
        "body": body,
        "helping": helping,
    }


def _form_values(request: PageRequest, form: TriageForm, guess: Guess) -> dict[str, str]:
    values = {name: request.form.get(name, "") for name in form.fields}
    if values["level"] not in LEVELS:
        return values | {"level": ""}
    if _has_stale_body(request):
        values["body"] = guess.bodies.get(values["level"], "")
    return values


def _offered(
    guesser: Guesser, guess: Guess, values: dict[str, str], declining: set[str]
) -> dict[str, object]:
    policy_fields = guesser.directory.fields.values()
    names = sorted((policy_field.name for policy_field in policy_fields), key=normalize_text)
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
    """Return by level the body that choosing a field fills in.

    Only the levels at which the council follows its list of fields are included.
    """
    usual = {
        own_level(): guesser.usual_body(field),
        Level.COUNCIL: guesser.directory.field(field)["committee"],
    }
    return {
        level: body
        for level, body in usual.items()
        if guesser.replay.body_records[level][Kind.FIELD].trusted and body not in declining
    }


def _page_context(request: PageRequest, petition: Petition) -> dict[str, object]:
    deadlines, today, language = (
        load_deadlines(request.db),
        localtime(request.now).date(),
        request.user.language,
    )
    progress = queue.Progress.of(request)
    dues = {
        value: describe_deadline(language, deadlines.due(deadline_code(value), today))
        for value in LEVELS
    }
    return {
        "row": petition,
        "seen": version(request.db, petitions, petition.id),
        "place": progress.place_of(request.db, petition.id),
        "way": progress,
        "done": _done(request),
        "undone": "undone" in request.query,
        "twin": undecided_twin(request.db, request.site.auth.settings, petition),
        "personal": has_number(petition.text),
        "asked": question_of(request.db, petition.id),
        "dues": {
            value: text(language, "triage.due", told=description)
            for value, description in dues.items()
        },
    }
