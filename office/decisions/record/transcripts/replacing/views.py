"""The page that previews a correction in the whole session, applies it and undoes it."""

from urllib.parse import urlencode

from starlette.responses import Response

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.decisions.record.loader import account_for
from office.decisions.record.transcripts import storage
from office.decisions.record.transcripts.replacing.operations import (
    Batch,
    replace_places,
    undo_replacement,
)
from office.decisions.record.transcripts.replacing.queries import (
    SessionText,
    by_speech,
    recent_replacements,
)
from office.decisions.record.transcripts.replacing.rules import Correction, parse_correction
from office.decisions.record.transcripts.search import path_of
from office.decisions.record.transcripts.speeches import speeches_of
from office.decisions.record.transcripts.views import parse_second, render_page
from office.kit.acts import submission_key
from office.kit.fingerprints import fingerprint_of
from office.kit.formats import parse_id
from office.sessions.session.access import get_session

MAX_PLACES = 500  # in one preview


def preview(request: PageRequest, error: UserError | None = None) -> Response:
    context, fields = get_session(request), request.form or request.query
    speeches = speeches_of(account_for(request, context.number))
    old, new, correction = fields.get("old", ""), fields.get("new", ""), None
    try:
        correction = parse_correction(old, new) if old or new else None
    except UserError as invalid:
        error = invalid
    text = SessionText(request.db, context.number, speeches)
    recent = recent_replacements(request.db, context.number, speeches, request.session.person)
    places = text.places(correction) if correction else []
    inexact = bool(correction and text.needs_accents(correction))
    suggested = {place.key for place in places if not place.confirmed and not inexact}
    return render_page(
        request,
        "transcripts/replace.html",
        context,
        422 if error else 200,
        refusal=error,
        old=old,
        new=new,
        correction=correction,
        speeches=speeches,
        places=by_speech(places[:MAX_PLACES]),
        total=len(places),
        max_places=MAX_PLACES,
        inexact=inexact,
        chosen=_chosen(request) if request.form else suggested,
        recent=recent,
        done=next((entry for entry in recent if entry.batch == fields.get("done")), None),
        restored=parse_id(fields.get("restored", "")),
        kept=parse_id(fields.get("kept", "")),
        origin=_origin(request),
    )


def submit(request: PageRequest) -> Response:
    try:
        correction = parse_correction(request.form.get("old", ""), request.form.get("new", ""))
        if not _approves(request, correction):
            return _redirect(request, **correction._asdict())
        batch = _batch(request, submission_key(request))
        with storage.rewording(request.site.office, request.acting_user, request.now) as connection:
            replace_places(connection, batch, correction, _chosen(request), request.now)
    except UserError as error:
        return preview(request, error)
    return _redirect(request, done=batch.key)


def undo(request: PageRequest) -> Response:
    batch = _batch(request, "".join(filter(str.isalnum, request.form.get("batch", ""))))
    try:
        with storage.rewording(request.site.office, request.acting_user, request.now) as connection:
            restored, kept = undo_replacement(connection, batch)
    except UserError as error:
        return preview(request, error)
    return _redirect(request, restored=restored, kept=kept)


def _approves(request: PageRequest, correction: Correction) -> bool:
    """Return whether the form asks to apply the very correction that was previewed."""
    form = request.form
    return form.get("act") == "replace" and form.get("seen") == fingerprint_of(correction)


def _batch(request: PageRequest, key: str) -> Batch:
    """Return the user's batch with this key, limited to the speeches that may have a text."""
    session = get_session(request).number
    return Batch(key, request.session.person, session, speeches_of(account_for(request, session)))


def _chosen(request: PageRequest) -> set[str]:
    """Return the keys of the ticked places.

    Confirmed places have a field of their own, which "tick all" does not reach.
    """
    return {*request.form_lists.get("place", ()), *request.form_lists.get("confirmed_place", ())}


def _origin(request: PageRequest) -> dict[str, object]:
    fields = request.form or request.query
    speech = parse_id(fields.get("speech", ""))
    return {"speech": str(speech), "at": parse_second(fields.get("at", ""))} if speech else {}


def _redirect(request: PageRequest, **query: object) -> Response:
    path = path_of(get_session(request).number)
    return request.redirect(f"{path}/replace?{urlencode(query | _origin(request))}")
