"""The page on which a member takes notes, and what its script asks. See static/visit-notes.js."""

from __future__ import annotations

import re
from functools import wraps
from typing import TYPE_CHECKING, Any

from msgspec.structs import replace
from sqlalchemy import true
from starlette.responses import Response

from db.engine import write
from hub.auth import accounts
from hub.meeting.base import Refused
from hub.web.visit import form_token
from office.documents.shelf.answers import as_json, for_scripts
from office.kit.acts import act_key
from office.kit.changes import change
from office.kit.files.attachments import Attachments
from office.kit.files.content import send_file
from office.kit.form_marks import mark_of
from office.kit.rendering import show
from office.kit.rights import Policy
from office.kit.tables.cells import tidy
from office.kit.written import id_in
from office.supervision.rights import READ
from office.supervision.visits import noting, papers, records
from office.supervision.visits.holding import note_device
from office.supervision.visits.noting import NOTE, PHOTO, Sending
from office.supervision.visits.overview import shown
from office.supervision.visits.records import OWN
from office.supervision.visits.tables import visits

if TYPE_CHECKING:
    from sqlalchemy import ColumnElement, Row

    from hub.web.asking import Ask
    from office.kit.slice import Handler

_KEY, _NUMBER = re.compile(r"[0-9a-f]{1,40}"), re.compile(r"[0-9]{1,15}")
MILLISECOND = 1000


def _visit(ask: Ask) -> Row[Any]:
    with ask.site.office.connect() as connection:
        return records.written_on(connection, ask)


def _taken_along(ask: Ask) -> ColumnElement[bool]:
    _visit(ask)
    return true()


FILES = Attachments(visits, OWN, Policy(all=records.WRITERS), Policy(), narrow=_taken_along)


def _for_the_writer(handler: Handler) -> Handler:
    """A device that two people share sends each one's notes only under their own sign-in."""

    @wraps(handler)
    def answer(ask: Ask) -> Response:
        another = ask.query.get("person", ask.session.person) != ask.session.person
        return Response(status_code=403) if another else for_scripts(handler)(ask)

    return answer


def page(ask: Ask, refusal: Refused | None = None) -> Response:
    """With `?kept`, the copy that a device keeps: it holds no note."""
    row = _visit(ask)
    with ask.site.office.connect() as connection:
        visit = shown(connection, ask, [row])[0]
    values: dict[str, Any] = {
        "said": None if "kept" in ask.query else _own(ask, row),
        "documents": FILES.panel(ask, row).files,
        "inside": ask.here.may(READ.allowed),
        "typed": ask.form,
        "refusal": refusal,
    }
    return show(ask, "visits/notes.html", 400 if refusal else 200, visit=visit, row=row, **values)


def plain_save(ask: Ask) -> Response:
    """Take a note or a photo from a browser without scripts."""
    photo = ask.upload.content if ask.upload else b""
    key = mark_of((act_key(ask), len(photo)))
    form = ask.form | {"key": key, "revision": "1", "kind": PHOTO if photo else NOTE}
    try:
        row = _save(ask, _sending(replace(ask, form=form)))
    except Refused as refusal:
        return page(ask, refusal)
    return ask.go(f"{OWN}/{row.id}")


@_for_the_writer
def every(ask: Ask) -> Response:
    """Return the visitor's entries, and the token of this sign-in: the page may be older."""
    return as_json({"lines": _own(ask, _visit(ask)), "token": form_token(ask.site, ask.here)})


@_for_the_writer
def save(ask: Ask) -> Response:
    sent = _sending(ask)
    return as_json({"line": next(iter(_own(ask, _save(ask, sent), key=sent.key)), None)})


@_for_the_writer
def device(ask: Ask) -> Response:
    row, own = _visit(ask), ask.form.get("device", "")
    if not _KEY.fullmatch(own):
        raise Refused("doors.form_expired")
    said = {"waiting": id_in(ask.form.get("waiting", "")), "name": _name(ask), "seen_at": ask.now}
    finished = bool(ask.form.get("finished"))
    with write(ask.site.office) as connection:
        note_device(connection, row.id, ask.session.person, own, finished=finished, **said)
    return as_json({})


def photo(ask: Ask) -> Response:
    """Send a photo to anybody inside, and to a member who took it."""
    with ask.site.office.connect() as connection:
        row = records.asked(connection, ask)
        found = noting.of_visit(connection, row.id, id=id_in(ask.path["file"]))
    for one in found:
        if one.photo and (one.person == ask.session.person or ask.here.may(READ.allowed)):
            digest = one.small if "small" in ask.query else one.photo
            return send_file(ask, digest, f"anh-{row.day:%d-%m-%Y}-{one.id}.jpg", inline=True)
    raise Refused("doors.no_page")


def programme(ask: Ask) -> Response:
    return papers.as_download(ask, _visit(ask), papers.PROGRAMME)


def _name(ask: Ask) -> str:
    return accounts.find(ask.site.doors, ask.session.person).name


def _sending(ask: Ask) -> Sending:
    key, revision, kind, at = (ask.form.get(it, "") for it in ("key", "revision", "kind", "at"))
    if not (_KEY.fullmatch(key) and _NUMBER.fullmatch(revision) and kind in noting.MOST):
        raise Refused("doors.form_expired")
    return Sending(
        person=ask.session.person,
        name=_name(ask),
        key=key,
        revision=int(revision),
        kind=kind,
        at=min(ask.now, int(at) * MILLISECOND) if _NUMBER.fullmatch(at) else ask.now,
        site=tidy(ask.form.get("site", "")[:1000]),
        text="\n".join(filter(None, map(tidy, ask.form.get("text", "").splitlines()))),
        removed=bool(ask.form.get("removed")),
    )


def _save(ask: Ask, sent: Sending) -> Row[Any]:
    with ask.site.office.connect() as connection:
        old = noting.stored(connection, records.written_on(connection, ask).id, sent)
    wanted = sent.kind == PHOTO and not (sent.removed or (old and old.photo))
    files = noting.keep_photo(ask.site, ask.upload.content) if wanted and ask.upload else {}
    with change(ask.site.office, ask.by, ask.now) as c:
        row = records.asked(c.connection, ask)
        noting.save(c, row, sent, files)
    return row


def _own(ask: Ask, row: Row[Any], **having: str) -> list[dict[str, Any]]:
    with ask.site.office.connect() as connection:
        own = noting.of_visit(connection, row.id, person=ask.session.person, **having)
    return [
        {name: one._mapping[name] for name in ("id", "key", "revision", "kind", "site", "text")}
        | {"at": one.at // MILLISECOND}
        | {"photo": one.photo and f"{OWN}/{row.id}/photos/{one.id}?small"}
        | {"late": noting.is_late(row, one), "locked": noting.is_locked(row, one)}
        for one in own
    ]
