"""What the clerk decides about one file. A form that is sent twice finds the file moved on."""

from __future__ import annotations

from typing import TYPE_CHECKING

from db.engine import write
from hub.catalogue import text
from hub.meeting.base import Refused
from office.documents.filing import Facts, mark_paper_item
from office.documents.intake.agenda import points_of
from office.documents.intake.pages import asked_file, shown
from office.documents.intake.pile import TROUBLE, kept_renditions
from office.documents.intake.proposals import (
    Way,
    file_as_document,
    file_as_version,
    move_on,
    propose,
)
from office.documents.intake.review import OTHER_ITEM, FactsForm
from office.documents.intake.sorting import queue_sorting
from office.documents.intake.tables import Stage
from office.documents.intake.uploading import intake_path
from office.documents.pipeline import erase, render_again, unread_scans
from office.documents.rules import Kind
from office.kit.changes import change
from office.kit.files.tables import uploads
from office.kit.tables.cells import tidy
from office.session.visiting import Held, held

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.documents.intake.pile import Arrival

LONGEST_REASON = 500


class _Unfit(Exception):
    """The form says at its fields what is wrong."""


def decide(ask: Ask) -> Response:
    """Do what the pressed key says, and go on to the next file of its view."""
    found, name = held(ask), ask.form.get("act", "accept")
    if name not in _ACTS:
        raise Refused("doors.no_page")
    act, stages, view = _ACTS[name]
    with ask.site.office.connect() as connection:
        file = asked_file(connection, ask, found, *Stage)
    try:
        if file.stage in stages:
            act(ask, found, file)
    except (Refused, _Unfit) as wrong:
        refusal = wrong if isinstance(wrong, Refused) else None
        return shown(ask, found, {"view": view or "review", "file": str(file.id)}, refusal, 400)
    return ask.go(f"{intake_path(found.number)}?{f'view={view}&' if view else ''}file={file.id}")


def give_up(ask: Ask) -> Response:
    """Forget an upload that stopped half-way; its parts go with the next clean-up."""
    found, own = held(ask), {"owner": ask.session.person, "job": None}
    with write(ask.site.office) as connection:
        connection.execute(uploads.delete().filter_by(id=ask.form.get("upload", "")[:32], **own))
    return ask.go(f"{intake_path(found.number)}?view=failed")


def read_scans(ask: Ask) -> Response:
    """Have the scans read that came in before OCR was installed."""
    found, settings = held(ask), ask.site.doors.settings
    with write(ask.site.office) as connection:
        for rendition in unread_scans(connection, kept_renditions(found.number)):
            render_again(connection, settings, rendition, ask.session.person)
    return ask.go(intake_path(found.number))


def _accept(ask: Ask, found: Held, file: Arrival) -> None:
    way = ask.form.get("way")
    if way == Way.ASIDE:
        _set_aside(ask, found, file)
    elif way == Way.VERSION:
        _accept_version(ask, found, file)
    else:
        facts = _typed_facts(ask, found)
        with change(ask.site.office, ask.by, ask.now) as c:
            file_as_document(c, file, facts)


def _accept_version(ask: Ask, found: Held, file: Arrival) -> None:
    reason = tidy(ask.form.get("reason", ""))[:LONGEST_REASON]
    with ask.site.office.connect() as connection:
        proposal = propose(connection, file, points_of(found.meeting))
    usual = text(ask.site.doors.settings.language, proposal.reason)
    with change(ask.site.office, ask.by, ask.now) as c:
        file_as_version(c, file, proposal, reason or usual)


def _typed_facts(ask: Ask, found: Held) -> Facts:
    form, item = FactsForm(ask.here.language, ask.form), ask.form.get("item", "")
    if not form.validate():
        raise _Unfit
    item = _known_item(found, ask.form.get("other", "") if item == OTHER_ITEM else item)
    tidied = {"kind": Kind(form.data["kind"]), "title": tidy(form.data["title"])}
    return Facts(session=found.number, item=item, **form.data | tidied)


def _known_item(found: Held, item: str) -> str:
    if item and item not in (point.id for point in points_of(found.meeting)):
        raise Refused("intake.item_gone")
    return item


def _set_aside(ask: Ask, _: Held, file: Arrival) -> None:
    _move(ask, file, Stage.ASIDE)


def _restore(ask: Ask, _: Held, file: Arrival) -> None:
    _move(ask, file, Stage.REVIEW)


def _close(ask: Ask, _: Held, file: Arrival) -> None:
    _move(ask, file, Stage.CLOSED, name="")


def _move(ask: Ask, file: Arrival, stage: Stage, **values: object) -> None:
    with write(ask.site.office) as connection:
        move_on(connection, file, stage, **values)


def _retry(ask: Ask, _: Held, file: Arrival) -> None:
    settings, password = ask.site.doors.settings, ask.form.get("password", "")
    with write(ask.site.office) as connection:
        render_again(connection, settings, file.rendition, ask.session.person, password)
        queue_sorting(connection)


def _erase(ask: Ask, _: Held, file: Arrival) -> None:
    erase(ask.site.office, ask.site.doors.settings, file.rendition, ask.by)


def _put_on_paper(ask: Ask, found: Held, file: Arrival) -> None:
    if not (item := _known_item(found, ask.form.get("item", ""))):
        raise Refused("intake.item_needed")
    with change(ask.site.office, ask.by, ask.now) as c:
        move_on(c.connection, file, Stage.CLOSED)
        mark_paper_item(c, found.number, found.meeting, item)


# Each with the stages in which it can be done, and the view that follows.
_ACTS = {
    "accept": (_accept, (Stage.REVIEW,), ""),
    "aside": (_set_aside, (Stage.REVIEW,), ""),
    "erase": (_erase, (Stage.REVIEW,), "failed"),
    "restore": (_restore, (Stage.ASIDE,), ""),
    "retry": (_retry, (Stage.FAILED,), ""),
    "paper": (_put_on_paper, (Stage.ERASED,), "failed"),
    "close": (_close, TROUBLE, "failed"),
}
