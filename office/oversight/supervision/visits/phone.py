"""The page on which a member takes notes, and what its script asks. See static/visit-notes.js."""

import re
from functools import wraps
from typing import Any

from msgspec.structs import replace
from starlette.responses import Response

from db.engine import write
from hub.auth import accounts
from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from hub.web.typed_text import within
from hub.web.users import csrf_token
from office.kit.acts import submission_key
from office.kit.changes import change
from office.kit.files.attachments import Attachments
from office.kit.files.content import send_file
from office.kit.files.evidence import send_attachment
from office.kit.fingerprints import fingerprint_of
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.kit.responses import json_errors, json_response
from office.kit.rights import Policy
from office.kit.slice import Handler
from office.kit.tabular.cells import tidy
from office.oversight.supervision.permissions import READ
from office.oversight.supervision.visits import notes, papers, store
from office.oversight.supervision.visits.devices import note_device
from office.oversight.supervision.visits.notes import NOTE, PHOTO, SentEntry
from office.oversight.supervision.visits.overview import build_visit_views
from office.oversight.supervision.visits.store import OWN, Visit
from office.oversight.supervision.visits.tables import visits

_KEY, _NUMBER = re.compile(r"[0-9a-f]{1,40}"), re.compile(r"[0-9]{1,15}")
MILLISECOND = 1000


def _get_writable_visit(request: PageRequest) -> Visit:
    return store.get_writable_visit(request)


FILES = Attachments(visits, OWN, Policy(), Policy())  # `document` sends them to those who go


def _for_the_writer(handler: Handler) -> Handler:
    """Wrap a script's handler, so that it refuses notes of anybody but the signed-in user.

    Two people may share a device, and each one's notes are sent only under their own sign-in.
    """

    @wraps(handler)
    def answer(request: PageRequest) -> Response:
        another = request.query.get("person", request.session.person) != request.session.person
        return Response(status_code=403) if another else json_errors(handler)(request)

    return answer


def page(request: PageRequest, refusal: UserError | None = None) -> Response:
    """Show the page for taking notes. With `?kept` it is the offline copy, which holds no note."""
    visit = _get_writable_visit(request)
    view = build_visit_views(request, [visit])[0]
    values: dict[str, Any] = {
        "said": None if "kept" in request.query else _user_notes(request, visit),
        "documents": FILES.panel(request, visit).files,
        "inside": request.user.may(READ.allowed),
        "typed": request.form,
        "refusal": refusal,
    }
    return render(request, "visits/notes.html", visit=view, row=visit, **values)


def save_without_script(request: PageRequest) -> Response:
    photo = request.upload.content if request.upload else b""
    key = fingerprint_of((submission_key(request), len(photo)))
    form = request.form | {"key": key, "revision": "1", "kind": PHOTO if photo else NOTE}
    try:
        visit = _save(request, _sending(replace(request, form=form)))
    except UserError as error:
        return page(request, error)
    return request.redirect(f"{OWN}/{visit.id}")


@_for_the_writer
def every(request: PageRequest) -> Response:
    """Return the user's entries as JSON, with a fresh CSRF token, since the page may be older."""
    return json_response(
        {
            "lines": _user_notes(request, _get_writable_visit(request)),
            "token": csrf_token(request.site, request.user),
        }
    )


@_for_the_writer
def save(request: PageRequest) -> Response:
    sent = _sending(request)
    return json_response(
        {"line": next(iter(_user_notes(request, _save(request, sent), key=sent.key)), None)}
    )


@_for_the_writer
def device(request: PageRequest) -> Response:
    visit, device_key = _get_writable_visit(request), request.form.get("device", "")
    if not _KEY.fullmatch(device_key):
        raise UserError("doors.form_expired")
    waiting, name = parse_id(request.form.get("waiting", "")), _name(request)
    with write(request.site.office) as connection:
        note_device(
            connection,
            visit.id,
            request.session.person,
            device_key,
            name=name,
            waiting=waiting,
            finished=bool(request.form.get("finished")),
            seen_at=request.now,
        )
    return json_response({})


def photo(request: PageRequest) -> Response:
    """Send a photo to anybody inside, and to a member who took it."""
    visit = store.get_visit(request.db, request)
    found = notes.of_visit(request.db, visit.id, id=parse_id(request.path["file"]))
    for entry in found:
        is_own = entry.person == request.session.person
        if entry.photo and (is_own or request.user.may(READ.allowed)):
            assert entry.small is not None  # a photo is stored in both sizes
            digest = entry.small if "small" in request.query else entry.photo
            return send_file(
                request, digest, f"anh-{visit.day:%d-%m-%Y}-{entry.id}.jpg", inline=True
            )
    raise NotFound


def document(request: PageRequest) -> Response:
    return send_attachment(request, FILES.panel(request, _get_writable_visit(request)).files)


def programme(request: PageRequest) -> Response:
    return papers.as_download(request, _get_writable_visit(request), papers.PROGRAMME)


def _name(request: PageRequest) -> str:
    return accounts.find(request.site.auth, request.session.person).name


def _sending(request: PageRequest) -> SentEntry:
    key, revision, kind, at = (
        request.form.get(value, "") for value in ("key", "revision", "kind", "at")
    )
    if not (_KEY.fullmatch(key) and _NUMBER.fullmatch(revision) and kind in notes.MOST):
        raise UserError("doors.form_expired")
    return SentEntry(
        person=request.session.person,
        name=_name(request),
        key=key,
        revision=int(revision),
        kind=kind,
        at=min(request.now, int(at) * MILLISECOND) if _NUMBER.fullmatch(at) else request.now,
        site=within(tidy(request.form.get("site", "")), 1000),
        text="\n".join(filter(None, map(tidy, request.form.get("text", "").splitlines()))),
        removed=bool(request.form.get("removed")),
    )


def _save(request: PageRequest, sent: SentEntry) -> Visit:
    old = notes.stored(request.db, store.get_writable_visit(request).id, sent)
    wanted = sent.kind == PHOTO and not (sent.removed or (old and old.photo))
    files = (
        notes.keep_photo(request.site, request.upload.content) if wanted and request.upload else {}
    )
    with change(request.site.office, request.acting_user, request.now) as tx:
        visit = store.get_visit(tx.connection, request)
        notes.save(tx, visit, sent, files)
    return visit


def _user_notes(request: PageRequest, visit: Visit, **having: str) -> list[dict[str, Any]]:
    """Return the user's entries on a visit, as the script needs them.

    `late` says that one came after the visit's minutes were closed, and `locked` that it is part of
    the closed minutes.
    """
    found = notes.of_visit(request.db, visit.id, person=request.session.person, **having)
    return [
        {name: getattr(entry, name) for name in ("id", "key", "revision", "kind", "site", "text")}
        | {"at": entry.at // MILLISECOND}
        | {"photo": entry.photo and f"{OWN}/{visit.id}/photos/{entry.id}?small"}
        | {"late": notes.is_late(visit, entry), "locked": notes.is_locked(visit, entry)}
        for entry in found
    ]
