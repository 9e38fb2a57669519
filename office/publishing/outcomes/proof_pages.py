"""The page on which a clerk chooses the reports' files that go public with a thing."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from db.engine import write
from hub.meeting.base import Refused
from office.feedback.masking import without_person
from office.kit.files.attachments import Panel
from office.kit.files.evidence import send_among
from office.kit.rendering import show
from office.petitions.answering.evidence import EVIDENCE as OF_ANSWERS
from office.petitions.tables import petitions
from office.publishing.kinds import kinds
from office.publishing.outcomes.proofs import FIT, public_copy
from office.publishing.outcomes.tables import proofs
from office.publishing.outcomes.work import last_reports
from office.publishing.pages import ONE
from office.publishing.petitions.drafting import GIVEN
from office.publishing.petitions.shapes import PETITIONS
from office.record.resolutions.text.pieces import tidy
from office.tasks.doing.evidence import evidence_of

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.web.asking import Ask

PATH = f"{ONE}/evidence"
LONGEST_TITLE = 160
MOST_NEW = 20  # in one press: cleaning a photo takes up to a second


class Offered:
    """The files of the reports and answers that a thing shows, and those that are chosen."""

    def __init__(self, ask: Ask) -> None:
        kind = kinds().get(ask.path["kind"])
        offers = kind.offers(ask) if kind else ()
        draft = next((it.draft for it in offers if it.key == ask.path["key"]), None)
        if draft is None:
            raise Refused("doors.no_page")
        self.title, self.back = draft.title, ONE.format(**ask.path)
        answered = ask.path["kind"] == PETITIONS
        tasks = [it for it in getattr(draft.content, "tasks", ()) if it.report]
        with ask.site.office.connect() as connection:
            last = last_reports(connection, [it.id for it in tasks])
            self.papers = _answers(connection, ask.path["key"]) if answered else []
            for it in tasks:
                files = list(evidence_of(connection, [last[it.id].id]))
                self.papers.append((it.title, it.report.notation, files))
            self.files = [one for *_, files in self.papers for one in files]
            self.own = proofs.c.attachment.in_([it.id for it in self.files])
            kept = connection.execute(select(proofs).where(self.own))
            self.chosen = {it.attachment: it for it in kept}


def _answers(connection: Connection, code: str) -> list[tuple[str, str, list[Row[Any]]]]:
    own = select(petitions.c.id).filter_by(code=code).scalar_subquery()
    given = connection.execute(GIVEN.filter_by(petition=own)).all()
    return [(it.body, it.notation, list(OF_ANSWERS.of(connection, [it.id]))) for it in given]


def choose(ask: Ask, refusal: Refused | None = None) -> Response:
    offered = Offered(ask)
    ticked = ask.ticked.get("file", ()) if refusal else [str(it) for it in offered.chosen]
    return show(
        ask, "outcomes/proofs.html", 400 if refusal else 200, refusal=refusal, offered=offered,
        ticked=ticked, typed=ask.form, fit=FIT, size=Panel.size, longest=LONGEST_TITLE,
    )  # fmt: skip


def keep(ask: Ask) -> Response:
    offered, ticked = Offered(ask), ask.ticked.get("file", ())
    wanted = [it for it in offered.files if str(it.id) in ticked]
    try:
        if sum(it.id not in offered.chosen for it in wanted) > MOST_NEW:
            raise Refused("outcomes.too_many_proofs", limit=MOST_NEW)
        rows = [_row(ask, offered, it) for it in wanted]
    except Refused as refusal:
        return choose(ask, refusal)
    with write(ask.site.office) as connection:
        connection.execute(proofs.delete().where(offered.own))
        if rows:
            connection.execute(proofs.insert(), rows)
    return ask.go(offered.back)


def look(ask: Ask) -> Response:
    return send_among(ask, Offered(ask).files)


def _row(ask: Ask, offered: Offered, attached: Row[Any]) -> dict[str, object]:
    title = without_person(tidy(ask.form.get(f"title-{attached.id}", "")))[:LONGEST_TITLE]
    if attached.type not in FIT:
        raise Refused("outcomes.unfit_proof", name=attached.name)
    if not title:
        raise Refused("outcomes.title_needed", name=attached.name)
    kept, site = offered.chosen.get(attached.id), ask.site
    file = (
        kept.file
        if kept
        else public_copy(site.office, site.doors.settings, attached, ask.now, ask.here.language)
    )
    return {"attachment": attached.id, "title": title, "file": file}
