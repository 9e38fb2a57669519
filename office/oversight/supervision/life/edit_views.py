"""The forms that enter an act, its stages and its relations, and the buttons that change them.

An entered relation is stored as a link.
"""

from collections.abc import Callable
from contextlib import suppress
from typing import Any

from sqlalchemy import Connection, Table
from starlette.responses import Response

from hub.catalogue import text
from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.decisions.library import review
from office.decisions.library.reading.origins import Origins
from office.decisions.library.reading.places import places_in
from office.decisions.library.texts import load_text
from office.decisions.record.life import operations
from office.decisions.record.life.queries import Life, lives_of
from office.decisions.record.life.rules import (
    LIBRARY,
    OWN_DATES,
    Stage,
    encode_origins,
    encode_places,
)
from office.decisions.record.life.tables import entered, links, own_readings, stages
from office.decisions.record.resolutions.effect import Effects, Relation
from office.kit.acts import run_idempotent, submission_key, undo_action
from office.kit.changes import Change
from office.kit.database.records import fetch_all, fetch_first
from office.kit.formats import parse_id
from office.kit.forms import Form
from office.kit.forms.views import render_form
from office.kit.jobs import Retry
from office.kit.shortcuts import or_404
from office.oversight.supervision.life.forms import EnteredForm, LinkForm, StageForm
from office.oversight.supervision.life.stages import course_of
from office.oversight.supervision.life.views import TABLES, file_of, load_life, open_stages
from office.oversight.supervision.tables import Supervision, supervisions
from office.sessions.documents.access import reader_of
from office.sessions.documents.pipeline.erasure import discard


def resolution(request: PageRequest) -> Response:
    def read(connection: Connection, life: Life | None) -> Form:
        if life and life.subject:
            raise NotFound
        stored = _stored_values(connection, entered, id=life.id) if life else None
        form = EnteredForm(request.user.language, request.form or None, stored)
        form.has_text = bool(stored and stored["file_name"])
        marks = course_of(connection, life, reader_of(request)) if life else {}
        form.today, form.days = request.today, {entry: mark.day for entry, mark in marks.items()}
        return form

    def save(tx: Change, effects: Effects, life: Life | None, form: Form) -> str:
        typed = dict(form.data)
        if not typed.get("kind"):
            typed.pop("kind", None)
        if typed.get("issuer"):
            typed["issuer"] = operations.stored_issuer(tx.connection, typed["issuer"])
        elif life and life.issued and life.issued.issuer is None:
            typed["issuer"] = None
        key = operations.keep(tx, effects, life, **typed)
        if life and life.key != key:  # it has joined a recorded resolution
            examining = supervisions.select().filter_by(resolution=life.key)
            for supervision in fetch_all(tx.connection, Supervision, examining):
                tx.update(supervisions, supervision.id, resolution=key)
        return key

    return _handle_form(
        request, read, save, "life.change" if "id" in request.path else "life.add", "resolution"
    )


def stage(request: PageRequest) -> Response:
    def read(connection: Connection, life: Life) -> Form:
        marks, name = course_of(connection, life, reader_of(request)), request.path["stage"]
        if name not in open_stages(life, marks):
            raise NotFound
        mark = marks.get(Stage(name))
        stored = {"day": mark.day, "paper": mark.paper} if mark else None
        form = StageForm(request.user.language, request.form or None, stored)
        form.stage, form.today = Stage(name), request.today
        form.days = {entry: mark.day for entry, mark in marks.items()}
        return form

    def save(tx: Change, _: Effects, life: Life, form: StageForm) -> str:
        operations.mark(tx, life.key, form.stage, form.day.data, form.paper.data)
        return life.key

    return _handle_form(request, read, save, f"life.stage_{request.path['stage']}", "stage")


def relation(request: PageRequest) -> Response:
    """Add a relation, or correct one, which also confirms it."""
    link = parse_id(request.path.get("link", ""))

    def read(connection: Connection, life: Life) -> Form:
        stored = None
        if "link" in request.path:
            stored = _stored_values(connection, links, id=link, resolution=life.key)
            stored["year"] = str(stored["year"] or "")
        form = LinkForm(request.user.language, request.form or None, stored)
        if life.issued:
            form.effective = life.issued.effective
        return form

    def save(tx: Change, effects: Effects, life: Life, form: LinkForm) -> str:
        typed: dict[str, Any] = dict(form.data) | {"redates": form.redates.data or ""}
        if form.part.data != form.part.object_data:
            excepts = "trừ" in form.part.data.lower()  # then it names the places that remain
            typed["places"] = "" if excepts else encode_places(places_in(form.part.data))
        if form.kind.data in OWN_DATES:
            operations.date_part(tx, life, link, **typed)
            return life.key
        typed |= {"notation": form.other[0], "year": form.other[1]}
        sections, places = load_text(tx.connection, life.key), places_in(form.part.data)
        typed["origins"] = encode_origins(Origins(sections).find(form.other[0], places))
        operations.relate(tx, effects, life, link, **typed)
        return life.key

    return _handle_form(
        request, read, save, "life.correct_relation" if link else "life.relate", "relation"
    )


def _stored_values(connection: Connection, table: Table, **which: object) -> dict[str, Any]:
    return or_404(connection.execute(table.select().filter_by(**which)).first())._asdict()


def _handle_form(
    request: PageRequest,
    read: Callable[..., Form],
    save: Callable[..., str],
    title: str,
    about: str,
) -> Response:
    """Save a valid form about the act in the address, or else show it.

    `read` builds the form, and `save` stores it and returns the act's key.
    """

    def load(connection: Connection) -> tuple[Effects, Life | None]:
        return (
            load_life(connection, request.path["id"])
            if "id" in request.path
            else (Effects(connection, []), None)
        )

    def work(tx: Change) -> str | None:
        effects, life = load(tx.connection)
        form = read(tx.connection, life)
        return save(tx, effects, life, form) if form.accepted() else None

    values: dict[str, Any] = {"about": about}
    try:
        if request.form and "check" not in request.form and (key := run_idempotent(request, work)):
            return request.redirect(f"{LIBRARY}/{key}?done={submission_key(request)}")
    except UserError as error:
        values["refusal"] = error
    form = read(request.db, life := load(request.db)[1])
    values |= {"life": life, "name": text(request.user.language, title)}
    return render_form(request, form, "life/form.html", **values)


def act(request: PageRequest) -> Response:
    """Answer a button of an act's page, or undo. `query` is the act's key."""
    key, office = request.form.get("query", ""), request.site.office
    with office.connect() as connection:
        original = file_of(connection, key)
        other_files = review.load_other_files(connection, key)
    if "undo" in request.form:
        undo_action(request, *TABLES)
    else:
        run_idempotent(request, lambda tx: _apply(tx, request, key))
    with office.connect() as connection:
        left = lives_of(connection, Effects(connection, [key]), [key])
    if original and not left:
        with suppress(Retry):  # the daily clean-up deletes it later
            discard(office, request.site.auth.settings, [original.file, *other_files])
        return request.redirect(LIBRARY)  # an erased text cannot be brought back
    return request.redirect(f"{left[0].path if left else LIBRARY}?done={submission_key(request)}")


def _apply(tx: Change, request: PageRequest, key: str) -> bool:
    """Do what the pressed button asks: remove or check the act, or change a stage or relation."""
    effects, life = load_life(tx.connection, key)
    what, id = request.form.get("act", ""), parse_id(request.form.get("seen", ""))
    if what == "resolution" and not life.subject:
        examining = supervisions.select().filter_by(resolution=key)
        if supervision := fetch_first(tx.connection, Supervision, examining):
            raise UserError("life.examined", title=supervision.title)
        review.refuse_if_text_waits(tx.connection, key)
        operations.remove(tx, life)
    elif what == "check" and life.issued and life.issued.file_name:
        review.confirm_acts(tx, [life.id])
    elif what == "check" and life.subject:
        review.confirm_own(tx, [life.id])
    elif what == "end" and life.subject:
        if tx.connection.execute(own_readings.select().filter_by(id=life.id)).first():
            tx.update(own_readings, life.id, expires=None, period_end=None)
    elif what == "uncheck" and life.issued and life.issued.file_name:
        tx.update(entered, life.id, checked=False)
    elif what == "stage":
        if tx.connection.execute(stages.select().filter_by(id=id, resolution=key)).first():
            tx.delete(stages, id)
    elif what in ("relation", "confirm", "unconfirm", "reject", "choose"):
        made = [*effects.made_by(key, proposed=True), *effects.dates_of(key)]
        for found in (*made, *effects.acting_on(key), *effects.ambiguous_for(key)):
            # "choose" is for a relation from a session's record; the others are for links.
            if (found.id, found.recorded) == (id, what == "choose"):
                _decide(tx, found, what, request.form.get("target", ""))
    else:
        raise NotFound
    return True


def _decide(tx: Change, relation: Relation, what: str, target: str) -> None:
    if what == "choose":  # the session's record stays as it is; a link names the act it means
        chosen = or_404(next((act for act in relation.candidates if act.key == target), None))
        values = {"resolution": relation.source, "kind": relation.kind, "target": chosen.key}
        if not tx.connection.execute(links.select().filter_by(**values)).first():
            cited = {"notation": relation.cited.notation, "year": relation.cited.year}
            tx.insert(links, **values, **cited, issuer=chosen.issuer or "")
    elif relation.kind in OWN_DATES and what in ("confirm", "unconfirm"):
        raise NotFound  # they are confirmed with their act
    elif what == "confirm":
        review.confirm_relation(tx, relation.id, target)
    elif what == "unconfirm":
        review.unconfirm_relation(tx, relation.id)
    elif review.load_passages(tx.connection, [relation.id]):
        review.reject_relations(tx, [relation.id])
    else:
        tx.delete(links, relation.id)
