"""What the secretary does on a resolution's page. Each act is one change."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.meeting.base import Refused
from office.documents.access import findable, reader_of
from office.kit.acts import act_once
from office.kit.jobs import enqueue
from office.kit.written import id_in, iso_day, listed
from office.outgoing.sending import MOST_RECIPIENTS
from office.record.resolutions import pages
from office.record.resolutions.attached import Attached, offered
from office.record.resolutions.effect import KINDS, name_in
from office.record.resolutions.following import READ
from office.record.resolutions.records import keep_text
from office.record.resolutions.signer import CAPACITIES, may_certify
from office.record.resolutions.tables import relations, resolutions, usual_recipients
from office.record.resolutions.text.pieces import tidy
from office.record.resolutions.text.revising import Edit
from office.record.resolutions.visiting import visit
from office.session.visiting import refuse_changed

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change
    from office.record.resolutions.resolution import Resolution

LONGEST_REASON, LONGEST_TEXT, MOST_EDITS, MOST_RELATIONS = 500, 500_000, 300, 300


def act(ask: Ask) -> Response:
    found, name = visit(ask), ask.form.get("act", "")
    if not found.may_write or name not in _ACTS:
        raise Refused("doors.not_allowed")

    def work(c: Change) -> str:
        one = found.anew(ask, c.connection)
        if one.locked and name not in ("relate", "unrelate"):  # these are not in the paper
            raise Refused("resolutions.locked")
        return f"{one.path}#{_ACTS[name](c, ask, one, one.row)}"

    try:
        return ask.go(act_once(ask, work) or ask.here.path)
    except Refused as refusal:
        return pages.front(ask, refusal)


def by_hand(ask: Ask, number: int = 0, **what: str) -> Edit:
    """Return an edit by the visitor, with the reason on the form."""
    reason = tidy(ask.form.get("reason", ""))
    if not reason:
        raise Refused("outgoing.reason_needed")
    if len(reason) > LONGEST_REASON:
        raise Refused("text_too_long", most=LONGEST_REASON)
    return Edit(number=number, reason=reason, by=ask.session.person, at=ask.now, **what)


def typed_text(ask: Ask) -> str:
    if len(typed := ask.form.get("text", "")) > LONGEST_TEXT:
        raise Refused("text_too_long", most=LONGEST_TEXT)
    return "\n".join(filter(None, map(tidy, typed.splitlines())))


def _add_edit(c: Change, ask: Ask, one: Resolution, row: Any, **what: str) -> None:
    matter = ask.form.get("matter", "")
    if matter and all(point.matter.id != matter for point in one.revised.points):
        raise Refused("changed_meanwhile")
    if len(one.edits) >= MOST_EDITS:
        raise Refused("resolutions.too_many", most=MOST_EDITS)
    number = max((edit.number for edit in one.edits), default=0) + 1
    edit = by_hand(ask, number, matter=matter, **what)
    keep_text(c.connection, row.id, edits=[*one.edits, edit])


def _edit(c: Change, ask: Ask, one: Resolution, row: Any) -> str:
    piece = next((it for it in one.revised.pieces if it.key == ask.form.get("at")), None)
    if piece is None:
        raise Refused("changed_meanwhile")
    refuse_changed(ask, piece.text)
    if (text := typed_text(ask)) == piece.text:
        raise Refused("resolutions.unchanged")
    if not text and len(one.revised.pieces) == 1:
        raise Refused("resolutions.text_needed")
    _add_edit(c, ask, one, row, key=piece.key, was=piece.text, text=text)
    return piece.key


def _confirm(c: Change, ask: Ask, one: Resolution, row: Any) -> str:
    if not ask.form.get("matter"):
        raise Refused("doors.form_expired")
    _add_edit(c, ask, one, row)
    return "points"


def _undo(c: Change, ask: Ask, one: Resolution, row: Any) -> str:
    left = [edit for edit in one.edits if edit.number != id_in(ask.form.get("edit", ""))]
    if any(edit not in one.revised.lapsed for edit in one.revised_by(left).lapsed):
        raise Refused("resolutions.built_upon")
    keep_text(c.connection, row.id, edits=left)
    return "edits"


def _details(c: Change, ask: Ask, one: Resolution, row: Any) -> str:
    refuse_changed(ask, one.details)
    normative, title = ask.form.get("series") == "normative", tidy(ask.form.get("title", ""))
    if not 0 < len(title) <= LONGEST_REASON:
        raise Refused("resolutions.title_needed", most=LONGEST_REASON)
    effective, expires = (_day(ask.form.get(name, "")) for name in ("effective", "expires"))
    if effective == one.effective and not row.effective:  # untouched: it follows the series
        effective = None
    begins = one.effect_in_text or effective or one.usually_effective(normative)
    if expires and expires < begins:
        raise Refused("resolutions.expires_early")
    to = _recipients(c, ask, one, normative)
    own = {"effective": effective, "expires": expires, **_signer(ask, one)}
    c.update(resolutions, row.id, normative=normative, recipients=to, **own)
    keep_text(c.connection, row.id, title=title)
    return "details"


def _signer(ask: Ask, one: Resolution) -> dict[str, str | None]:
    person, capacity = ask.form.get("signer") or None, ask.form.get("capacity") or None
    if person not in (None, *(it.id for it in may_certify(one.account))):
        raise Refused("resolutions.signer_needed")
    if capacity not in (None, *CAPACITIES):
        raise Refused("doors.form_expired")
    return {"signer": person, "capacity": capacity}


def _attach(c: Change, ask: Ask, one: Resolution, row: Any) -> str:
    had, wanted = {it.version: it for it in one.attached}, set(ask.ticked.get("annex", ()))
    refuse_changed(ask, list(had))
    found = offered(c.connection, row, one.decided, findable(reader_of(ask)))
    chosen = [
        had.get(it.id) or Attached(it.id, it.added_at) for it in found if str(it.id) in wanted
    ]
    if len(chosen) != len(wanted):
        raise Refused("changed_meanwhile")
    keep_text(c.connection, row.id, annexes=chosen or None)
    enqueue(c.connection, READ, {"session": row.session})
    return "annexes"


def _day(typed: str) -> date | None:
    return date.fromisoformat(iso) if (iso := iso_day(typed)) else None


def _recipients(c: Change, ask: Ask, one: Resolution, normative: bool) -> list[str] | None:
    """Return None for the usual ones, so that they follow the series and the office's custom."""
    lines = listed(map(tidy, ask.form.get("recipients", "").splitlines()))
    names = [line[:LONGEST_REASON] for line in lines]
    if len(names) > MOST_RECIPIENTS:
        raise Refused("outgoing.too_many_recipients", limit=MOST_RECIPIENTS)
    if one.withheld or not (names and ask.form.get("usual")):
        return None if names in ([], one.usual_recipients(one.normative)) else names
    known = select(usual_recipients.c.id).filter_by(normative=normative)
    if id := c.connection.scalar(known):
        c.update(usual_recipients, id, recipients=names)
    else:
        c.insert(usual_recipients, normative=normative, recipients=names)
    return None


def _relate(c: Change, ask: Ask, one: Resolution, row: Any) -> str:
    name = name_in(ask.form.get("notation", ""), ask.form.get("year", ""))
    if (kind := ask.form.get("kind")) not in KINDS:
        raise Refused("doors.form_expired")
    if row.day and name == (row.notation, row.day.year):
        raise Refused("resolutions.relates_to_itself")
    own = c.connection.execute(select(relations).filter_by(resolution=row.id)).all()
    if known := next((it for it in own if (it.notation, it.year) == name), None):
        c.update(relations, known.id, kind=kind)
    elif len(own) >= MOST_RELATIONS:
        raise Refused("resolutions.too_many", most=MOST_RELATIONS)
    else:
        c.insert(relations, resolution=row.id, kind=kind, notation=name[0], year=name[1])
    return "relations"


def _unrelate(c: Change, ask: Ask, one: Resolution, row: Any) -> str:
    own = select(relations.c.id).filter_by(
        resolution=row.id, id=id_in(ask.form.get("relation", ""))
    )
    if id := c.connection.scalar(own):
        c.delete(relations, id)
    return "relations"


_ACTS = {
    "edit": _edit,
    "confirm": _confirm,
    "undo": _undo,
    "details": _details,
    "attach": _attach,
    "relate": _relate,
    "unrelate": _unrelate,
}
