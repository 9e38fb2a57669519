"""What follows when a paper is issued or annulled: the notice makes each body owe its report."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.clock import hall_time
from office.deadlines.counting import Deadlines
from office.kit.notices import notify
from office.supervision import records
from office.supervision.dossier import issued_as, say
from office.supervision.rights import PATH, delegation_of
from office.supervision.rules import Kind, outline_subject
from office.supervision.tables import papers, supervisions
from office.tasks import assigning
from office.tasks.assigning import Body, NewTask, Origin
from office.tasks.records import COUNTED, IS_OPEN, amend
from office.tasks.rules import Source, Status
from office.tasks.tables import tasks

if TYPE_CHECKING:
    from collections.abc import Collection
    from datetime import date

    from sqlalchemy import Row

    from office.kit.changes import Change
    from office.supervision.dossier import Dossier

    Names = Collection[str] | None  # none: all bodies


def fix(c: Change, dossier: Dossier, kind: Kind, outgoing: int | None) -> None:
    """Keep the words as they go out, since the facts may change later."""
    for one in (it for it in Kind if issued_as(it) is kind):
        edition = outgoing if one is kind else None
        records.set_paper(c, dossier.row["id"], one, fixed=dossier.words(one), outgoing=edition)


def issued(c: Change, paper: Row[Any]) -> None:
    if own := c.connection.execute(select(papers).filter_by(outgoing=paper.id)).first():
        note_issue(c, own.supervision, Kind(own.kind), paper.notation, paper.day, paper.owner)


def note_issue(c: Change, id: int, kind: Kind, notation: str, day: date, owner: str) -> None:
    """`owner` submitted the paper, and reads the reports; the registry only numbers it."""
    records.set_paper(c, id, kind, notation=notation, day=day)
    row = records.read(c.connection, id)
    if kind is Kind.NOTICE and not row["closed_on"]:
        due = row["answers_due"] or Deadlines(c.connection).due("supervision_answer", day).day
        c.update(supervisions, id, answers_due=due)
        ask_bodies(c, id, (day, due), owner)
    people = {owner, *(one["person"] for one in delegation_of(c.connection, id))}
    told = {"link": f"{PATH}/{id}", "number": notation, "title": row["title"]}
    for person in sorted(people - {"", c.by.actor}):
        notify(c.connection, person, "supervision.notice_issued", c.now, **told)


def ask_bodies(c: Change, id: int, days: tuple[date, date], owner: str, only: Names = None) -> None:
    """Give each body that has none yet the task of reporting by the outline."""
    row, written = records.read(c.connection, id), records.papers_of(c.connection, id)
    origin = Origin(
        source=Source.OUTLINE,
        subject=outline_subject(id),
        source_title=say("supervision.of_notice", number=written[Kind.NOTICE].notation),
        source_path=f"{PATH}/{id}",
        quote=written[Kind.OUTLINE].fixed,
    )
    owing = select(tasks.c.body).filter_by(subject=origin.subject).where(COUNTED)
    asked = set(c.connection.scalars(owing))
    title, product = say("supervision.task", title=row["title"]), say("supervision.product")
    for one in records.bodies_of(c.connection, id):
        if one["body"] not in asked and (only is None or one["body"] in only):
            lead = Body(one["body"], one["unit"])
            new = NewTask(title=title, lead=lead, product=product, given_on=days[0], due=days[1])
            task = assigning.give(c, origin, new)
            if owner != c.by.actor:
                amend(c, task, owner=owner, owner_unit=row["unit"])


def ask_latecomers(c: Change, id: int, names: Names) -> None:
    """A body that is added after the notice's deadline gets the usual time."""
    today, due = hall_time(c.now).date(), records.read(c.connection, id)["answers_due"]
    if due is None or due <= today:
        due = Deadlines(c.connection).due("supervision_answer", today).day
    ask_bodies(c, id, (today, due), c.by.actor, names)


def release(c: Change, id: int, why: str, only: Names = None) -> None:
    """Withdraw the reports that are still owed. What was handed in stays."""
    owed = select(*tasks.c["id", "body"]).filter_by(subject=outline_subject(id))
    for task, body in c.connection.execute(owed.where(IS_OPEN, ~records.HANDED_IN)).all():
        if only is None or body in only:
            assigning.set_status(c, task, Status.WITHDRAWN, why)


def ask_again(c: Change, id: int, why: str) -> bool:
    """Restore the reports that the closing withdrew for this reason. Say whether there were any."""
    notice = records.papers_of(c.connection, id).get(Kind.NOTICE)
    if not (notice and notice.day):
        return False
    own = select(*tasks.c["body", "id"]).filter_by(subject=outline_subject(id))
    names = {one["body"] for one in records.bodies_of(c.connection, id)}
    names -= set(c.connection.scalars(own.where(COUNTED)))
    gone = own.filter_by(status=Status.WITHDRAWN, remark=why).order_by(tasks.c.id)
    last = {body: task for body, task in c.connection.execute(gone) if body in names}
    for task in last.values():
        assigning.set_status(c, task, Status.NOT_DONE, say("supervision.why_reopened"))
    return bool(last)


def annulled(c: Change, paper: Row[Any]) -> None:
    if own := c.connection.execute(select(papers).filter_by(outgoing=paper.id)).first():
        note_annulment(c, own.supervision, Kind(own.kind), paper.notation)


def note_annulment(c: Change, id: int, kind: Kind, notation: str) -> None:
    records.set_paper(c, id, kind, notation="", day=None)
    if kind is Kind.NOTICE:
        release(c, id, say("supervision.why_annulled", number=notation))
