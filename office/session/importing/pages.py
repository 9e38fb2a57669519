"""The pages by which a session comes in: hand in, look over and correct, then store."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec.structs import replace

from hub.auth.doors import DAY
from hub.catalogue import text
from hub.meeting.base import Refused
from hub.meeting.kinds import Mark
from office.kit.download import download, make_file
from office.kit.preview.rules import decided, learnt, pressed, remembered, within
from office.kit.preview.view import way_back
from office.kit.rendering import show
from office.kit.uploads import Uploads
from office.session.importing import by_hand, sample
from office.session.importing.labels import KIND, labels_in
from office.session.importing.placing import SEPARATE
from office.session.importing.preparing import Prepared, begun_with, memory, prepared, read_again
from office.session.importing.rules import as_convened, carried_over
from office.session.importing.showing import preview_page
from office.session.importing.storing import current, marked, open_to, store
from office.session.importing.work import Work
from office.session.visiting import held_as

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.asking import Ask

FIELDS = 20_000  # for each row of two tables a question and a cell, as shown and as sent
ANSWER = "who-"


class ImportPages:
    """The pages share the files that were handed in."""

    def __init__(self) -> None:
        self.uploads = Uploads(KIND, Work, DAY)

    def hand_in(self, ask: Ask) -> Response:
        """Read files and keep what was understood; nothing is stored yet."""
        files, wanted = _handed_in(ask), _wanted(ask.form.get("session", "")) or None
        if not files:
            return _front(ask, Refused("office.no_file"))
        try:
            upload = self.uploads.keep(ask, files[0][0], begun_with(ask, files, wanted))
        except Refused as refusal:
            return _front(ask, refusal)
        return ask.go(f"/office/import/{upload}" + (f"?session={wanted}" if wanted else ""))

    def preview(self, ask: Ask) -> Response:
        """Show every question and problem by its row, and what would be stored."""
        work = kept = self.uploads.find(ask).read
        if "session" in ask.query:
            work = replace(work, wanted=_wanted(ask.query["session"]))
        found = prepared(ask, read_again(ask, work))
        if found.work != kept:
            self.uploads.change(ask, found.work)
        return preview_page(ask, found)

    def send(self, ask: Ask) -> Response:
        """Keep what was typed, whichever key was pressed; the gold one stores what was seen."""
        kept, more = self.uploads.find(ask).read, _handed_in(ask)
        work, path = _filled_in(ask, kept), f"/office/import/{ask.path['upload']}"
        try:
            found = prepared(ask, read_again(ask, _pressed_on(ask, work), more))
            self.uploads.change(ask, found.work)
        except Refused as refusal:
            found = prepared(ask, replace(work, wanted=kept.wanted))
            self.uploads.change(ask, found.work)
            return preview_page(ask, found, refusal)
        if not pressed(ask.form)[0]:
            unseen = more or not (found.refusal or _was_seen(ask, found))
            return ask.go(f"{path}?again") if unseen else self._store(ask, found)
        return ask.go(path + _where_next(ask, kept, found))

    def _store(self, ask: Ask, found: Prepared) -> Response:
        work, plan = found.work, found.plan
        refusal = found.refusal or _unsettled(found)
        if refusal or not work.placed.reading.acceptable:
            return preview_page(ask, found, refusal)
        if found.target and work.details == "stored":
            plan = as_convened(plan, found.target.meeting)
        try:
            number = store(ask, plan, found.target, ", ".join(one.name for one in work.files))
        except Refused as refused:
            return preview_page(ask, found, refused)
        memory(ask).keep(learnt(work.placed.reading.review, work.decisions), ask.now)
        self.uploads.forget(ask)
        return ask.go(f"/office/sessions/{number}")


def front(ask: Ask) -> Response:
    """Show the field for the file, and the form for a session without one."""
    return _front(ask)


def template(ask: Ask) -> Response:
    """Hand out the workbook to fill in."""
    name = "mau-ky-hop.xlsx" if ask.here.language == "vi" else "session-template.xlsx"
    return download(ask, make_file(sample.blank_xlsx, ask.here.language), name)


def write_down(ask: Ask) -> Response:
    """Store a session written into the form."""
    chosen = ask.form.get("people", "")
    try:
        before = held_as(ask, int(chosen)).meeting if chosen.isdecimal() else None
        plan = by_hand.written_plan(ask.form, before, ask.here.language)
        plan = carried_over(plan, current(ask)) if before is None else plan
        number = store(ask, marked(ask, plan), None, "")
    except Refused as refusal:
        return _front(ask, written=refusal)
    return ask.go(f"/office/sessions/{number}")


def _front(ask: Ask, refusal: Refused | None = None, written: Refused | None = None) -> Response:
    number = _wanted(ask.form.get("session", ask.query.get("session", "")))
    target = open_to(ask).get(number)
    return show(
        ask,
        "importing/front.html",
        400 if refusal or written else 200,
        refusal=refusal,
        written=written,
        target=target if target and not target.begun else None,
        number=number,
        sessions=ask.site.sessions.outlines(),
        kinds=by_hand.KINDS,
        form=ask.form,
    )


def _handed_in(ask: Ask) -> list[tuple[str, bytes]]:
    if "sample" in ask.form and ask.site.mark() is Mark.DEMONSTRATION:
        return [(sample.NAME, make_file(sample.sample_xlsx))]
    files = [(one.name[:200], one.content) for one in ask.uploads if one.name]
    if (pasted := ask.form.get("pasted", "")).strip():
        files.append((text(ask.here.language, "office.importing.pasted"), pasted.encode()))
    return files


def _wanted(typed: str) -> int:
    return int(typed) if typed.isdecimal() and len(typed) < 9 else SEPARATE


def _filled_in(ask: Ask, work: Work) -> Work:
    form, placed = ask.form, work.placed
    shown_for = form.get("was:session", str(placed.target))
    chosen = _wanted(form.get("session", shown_for))
    said = chosen != _wanted(shown_for) or "separate" in form
    who = {one.row: form[ANSWER + one.row] for one in work.doubts if ANSWER + one.row in form}
    labels = labels_in(ask.here.language)
    return replace(
        work,
        decisions=decided(work.decisions, form, placed.reading.review, labels),
        wanted=chosen if said else work.wanted,
        who=work.who | who,
        details="stored" if form.get("details", work.details) == "stored" else "file",
    )


def _pressed_on(ask: Ask, work: Work) -> Work:
    """Do what a key does beyond the decisions."""
    act, subject = pressed(ask.form)
    if act == "forget":
        memory(ask).forget(remembered(work.placed.reading.review))
    # Only the last file can go: the ids of rows count the files before theirs.
    if act == "remove" and subject == str(len(work.files)) and work.files[:-1]:
        work = read_again(ask, replace(work, files=work.files[:-1]))
        if (review := work.placed.reading.review).rows:
            return replace(work, decisions=within(work.decisions, review))
    return work


def _where_next(ask: Ask, old: Work, found: Prepared) -> str:
    """Return to the rows, unless something above them is new: files, target, who is who."""
    new, reading = found.work, found.work.placed.reading
    guessed = reading.acceptable and any(one.likely is not None for one in found.match.open)
    if guessed or new.files != old.files or new.placed.target != old.placed.target:
        return ""
    return way_back(ask.form, old.placed.reading.review, reading.review)


def _was_seen(ask: Ask, found: Prepared) -> bool:
    return ask.form.get("seen") == found.seen and found.over in ("", ask.form.get("over"))


def _unsettled(found: Prepared) -> Refused | None:
    if found.work.placed.begun:
        return Refused("office.importing.begun_open")
    return Refused("office.match_open", count=len(found.match.open)) if found.match.open else None
