"""What the secretary does on a resolution's page.

Each action is one change, and returns the anchor on the page to which the user is sent.
"""

from datetime import date

from sqlalchemy import select
from starlette.responses import Response

from hub.errors import UserError
from hub.web.requests import PageRequest
from hub.web.typed_text import within
from office.decisions.record.resolutions import views
from office.decisions.record.resolutions.access import visit
from office.decisions.record.resolutions.annexes import AttachedAnnex, available_annexes
from office.decisions.record.resolutions.checks import FORBIDDEN
from office.decisions.record.resolutions.effect import KINDS, name_in
from office.decisions.record.resolutions.resolution import VotedResolution
from office.decisions.record.resolutions.store import ResolutionWithText, store_text
from office.decisions.record.resolutions.sync import READ
from office.decisions.record.resolutions.tables import relations, resolutions, usual_recipients
from office.decisions.record.resolutions.text.final_text import MOST_EDITS, Edit
from office.decisions.record.resolutions.text.fragments import tidy
from office.decisions.record.resolutions.text.word_edits import (
    require_same_people,
    require_same_verdict,
)
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.formats import parse_id, parse_list, to_iso_date
from office.kit.jobs import enqueue
from office.kit.jobs.args import SessionArgs
from office.papers.outgoing.recipients import MOST_RECIPIENTS
from office.papers.paperwork.signers import CAPACITIES, presiders
from office.sessions.documents.access import findable, reader_of
from office.sessions.session.access import require_unchanged
from office.text.official.addressees import split_recipients

LONGEST_REASON, LONGEST_TEXT, MOST_RELATIONS = 500, 500_000, 300


def act(request: PageRequest) -> Response:
    context, name = visit(request), request.form.get("act", "")
    if not context.may_write or name not in _ACTS:
        raise UserError("doors.not_allowed")

    def work(tx: Change) -> str:
        resolution = context.reload_for_change(request, tx.connection)
        if resolution.locked and name not in ("relate", "unrelate"):  # these are not in the paper
            raise UserError("resolutions.locked")
        assert resolution.row is not None, "reload_for_change refuses one without a row"
        return f"{resolution.path}#{_ACTS[name](tx, request, resolution, resolution.row)}"

    try:
        return request.redirect(run_idempotent(request, work) or request.user.path)
    except UserError as error:
        return views.index(request, error)


def new_edit(request: PageRequest, number: int = 0, **what: str) -> Edit:
    """Return an edit by the user, with the reason from the form. Refuse one without a reason."""
    reason = tidy(request.form.get("reason", ""))
    if not reason:
        raise UserError("outgoing.reason_needed")
    if len(reason) > LONGEST_REASON:
        raise UserError("text_too_long", most=LONGEST_REASON)
    return Edit(number=number, reason=reason, by=request.session.person, at=request.now, **what)


def submitted_text(request: PageRequest) -> str:
    """Return the form's text, tidied and without empty lines."""
    if len(raw_value := request.form.get("text", "")) > LONGEST_TEXT:
        raise UserError("text_too_long", most=LONGEST_TEXT)
    return "\n".join(filter(None, map(tidy, raw_value.splitlines())))


def _add_edit(
    tx: Change,
    request: PageRequest,
    resolution: VotedResolution,
    row: ResolutionWithText,
    **what: str,
) -> None:
    """Store one more edit, which also settles the matter that the form names, if any."""
    matter = request.form.get("matter", "")
    if matter and all(point.matter.id != matter for point in resolution.points):
        raise UserError("changed_meanwhile")
    if len(resolution.edits) >= MOST_EDITS:
        raise UserError("resolutions.too_many", most=MOST_EDITS)
    edit = new_edit(request, resolution.next_edit, matter=matter, **what)
    store_text(tx.connection, row.id, edits=[*resolution.edits, edit])


def _edit(
    tx: Change, request: PageRequest, resolution: VotedResolution, row: ResolutionWithText
) -> str:
    fragment = next(
        (entry for entry in resolution.revised.fragments if entry.key == request.form.get("at")),
        None,
    )
    if fragment is None:
        raise UserError("changed_meanwhile")
    require_unchanged(request, fragment.text)
    if (text := submitted_text(request)) == fragment.text:
        raise UserError("resolutions.unchanged")
    if not text and len(resolution.revised.fragments) == 1:
        raise UserError("resolutions.text_needed")
    if not request.form.get("matter"):  # the council's own amendment may change these
        require_same_people(fragment.text, text)
        require_same_verdict(fragment.text, text)
    _add_edit(tx, request, resolution, row, key=fragment.key, was=fragment.text, text=text)
    return fragment.key


def _confirm(
    tx: Change, request: PageRequest, resolution: VotedResolution, row: ResolutionWithText
) -> str:
    if not request.form.get("matter"):
        raise UserError("doors.form_expired")
    forbidden = (point.matter.id for point in resolution.checks if point.why == FORBIDDEN)
    if request.form["matter"] in forbidden:
        raise UserError("resolutions.no_backdating")
    _add_edit(tx, request, resolution, row)
    return "points"


def _undo(
    tx: Change, request: PageRequest, resolution: VotedResolution, row: ResolutionWithText
) -> str:
    """Remove an edit, unless a later one builds on it."""
    left = [
        edit for edit in resolution.edits if edit.number != parse_id(request.form.get("edit", ""))
    ]
    if any(edit not in resolution.revised.lapsed for edit in resolution.revised_by(left).lapsed):
        raise UserError("resolutions.built_upon")
    store_text(tx.connection, row.id, edits=left)
    return "edits"


def _save_details(
    tx: Change, request: PageRequest, resolution: VotedResolution, row: ResolutionWithText
) -> str:
    """Save the title, series, dates, recipients, signer and heading."""
    require_unchanged(request, resolution.details)
    normative, title = (
        request.form.get("series") == "normative",
        tidy(request.form.get("title", "")),
    )
    if not 0 < len(title) <= max(LONGEST_REASON, len(resolution.drafted.title)):
        raise UserError("resolutions.title_needed", most=LONGEST_REASON)
    effective, expires = (_day(request.form.get(name, "")) for name in ("effective", "expires"))
    if effective == resolution.effective and not row.effective:  # untouched: it follows the series
        effective = None
    begins = resolution.effect_in_text or effective or resolution.usually_effective(normative)
    if expires and expires < begins:
        raise UserError("resolutions.expires_early")
    recipients = _recipients(tx, request, resolution, normative)
    columns = {"effective": effective, "expires": expires, **_signer(request, resolution)}
    heading = bool(request.form.get("heading"))
    tx.update(
        resolutions, row.id, normative=normative, recipients=recipients, heading=heading, **columns
    )
    store_text(tx.connection, row.id, title=title)
    return "details"


def _signer(request: PageRequest, resolution: VotedResolution) -> dict[str, str | None]:
    """Return the columns for the chosen signer and capacity. None means the usual one."""
    person, capacity = request.form.get("signer") or None, request.form.get("capacity") or None
    people = presiders(resolution.account.export, resolution.account.chair)
    if person not in (None, *(entry.id for entry in people)):
        raise UserError("resolutions.signer_needed")
    if capacity not in (None, *CAPACITIES):
        raise UserError("doors.form_expired")
    return {"signer": person, "capacity": capacity}


def _attach(
    tx: Change, request: PageRequest, resolution: VotedResolution, row: ResolutionWithText
) -> str:
    """Attach the ticked annexes, and queue the reading of their files."""
    had, wanted = (
        {annex.version: annex for annex in resolution.attached},
        set(request.form_lists.get("annex", ())),
    )
    require_unchanged(request, list(had))
    rows = available_annexes(tx.connection, row, resolution.decided, findable(reader_of(request)))
    chosen = [
        had.get(entry.id) or AttachedAnnex(entry.id, entry.added_at)
        for entry in rows
        if str(entry.id) in wanted
    ]
    if len(chosen) != len(wanted):
        raise UserError("changed_meanwhile")
    store_text(tx.connection, row.id, annexes=chosen or None)
    enqueue(tx.connection, READ, SessionArgs(row.session))
    return "annexes"


def _day(raw_value: str) -> date | None:
    """Parse a typed date. Return None if nothing was typed."""
    return date.fromisoformat(iso) if (iso := to_iso_date(raw_value)) else None


def recipient_names(lines: str) -> list[str]:
    """Split typed recipients into names, and refuse too many or too long ones."""
    typed = parse_list(map(tidy, split_recipients(lines)))
    names = [within(name, LONGEST_REASON) for name in typed]
    if len(names) > MOST_RECIPIENTS:
        raise UserError("outgoing.too_many_recipients", limit=MOST_RECIPIENTS)
    return names


def _recipients(
    tx: Change, request: PageRequest, resolution: VotedResolution, normative: bool
) -> list[str] | None:
    """Return the recipients to store, and save them as the usual ones if the form says so.

    Return None for the usual ones, so that they follow the series and the office's setting.
    """
    names = recipient_names(request.form.get("recipients", ""))
    if resolution.withheld or not (names and request.form.get("usual")):
        return None if names in ([], resolution.usual_recipients(resolution.normative)) else names
    query = select(usual_recipients.c.id).filter_by(normative=normative)
    if id := tx.connection.scalar(query):
        tx.update(usual_recipients, id, recipients=names)
    else:
        tx.insert(usual_recipients, normative=normative, recipients=names)
    return names if resolution.drafted.recipients else None


def _add_recipients(
    tx: Change, request: PageRequest, resolution: VotedResolution, row: ResolutionWithText
) -> str:
    """Add the bodies that the articles name to the recipients, before the file copy."""
    names = [*resolution.recipients, *resolution.unlisted(tx.connection, request.today)]
    if len(names) > MOST_RECIPIENTS:
        raise UserError("outgoing.too_many_recipients", limit=MOST_RECIPIENTS)
    tx.update(resolutions, row.id, recipients=sorted(names, key=lambda name: name[:4] == "Lưu:"))
    return "details"


def _relate(
    tx: Change, request: PageRequest, resolution: VotedResolution, row: ResolutionWithText
) -> str:
    name = name_in(request.form.get("notation", ""), request.form.get("year", ""))
    if (kind := request.form.get("kind")) not in KINDS:
        raise UserError("doors.form_expired")
    if row.day and name == (row.notation, row.day.year):
        raise UserError("resolutions.relates_to_itself")
    rows = tx.connection.execute(select(relations).filter_by(resolution=row.id)).all()
    if existing := next((entry for entry in rows if (entry.notation, entry.year) == name), None):
        tx.update(relations, existing.id, kind=kind)
    elif len(rows) >= MOST_RELATIONS:
        raise UserError("resolutions.too_many", most=MOST_RELATIONS)
    else:
        tx.insert(relations, resolution=row.id, kind=kind, notation=name[0], year=name[1])
    return "relations"


def _unrelate(
    tx: Change, request: PageRequest, resolution: VotedResolution, row: ResolutionWithText
) -> str:
    query = select(relations.c.id).filter_by(
        resolution=row.id, id=parse_id(request.form.get("relation", ""))
    )
    if id := tx.connection.scalar(query):
        tx.delete(relations, id)
    return "relations"


_ACTS = {
    "edit": _edit,
    "confirm": _confirm,
    "undo": _undo,
    "details": _save_details,
    "recipients": _add_recipients,
    "attach": _attach,
    "relate": _relate,
    "unrelate": _unrelate,
}
