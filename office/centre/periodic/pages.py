"""The list of reports with their plan, one report, and its files."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import func, select

from hub.auth import accounts
from hub.meeting.base import Refused
from office.centre.figures import Figures
from office.centre.links import DESK, REPORTS, desk_link
from office.centre.periodic import freezing, paper, sending, submitting
from office.centre.periodic.form import PlanForm
from office.centre.periodic.tables import mails, plans, reports
from office.centre.periods import period_in, scope_in
from office.feedback.records import read
from office.kit.acts import act_once
from office.kit.changes import change
from office.kit.download import download, make_file
from office.kit.rendering import paper_mark, show
from office.kit.tables.cells import tidy
from office.kit.written import id_in
from office.outgoing.flow import STANDING
from office.petitions.report.wording import OFFICIAL
from office.petitions.rights import OFFICE

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.asking import Ask
    from hub.web.visit import Site

ROWS, LONGEST_COMMENT = 30, 4000
_other = reports.alias()
_same = _other.c.period == reports.c.period, _other.c.scope == reports.c.scope
# The latest report of the same period and scope, if that is another.
LATER = select(func.max(_other.c.id)).where(*_same, _other.c.id > reports.c.id).scalar_subquery()


def letterhead(site: Site) -> freezing.Letterhead:
    return freezing.Letterhead(site.council(), paper_mark(site.at_hand(), OFFICIAL))


def every(ask: Ask) -> Response:
    page = max(1, id_in(ask.query.get("page", "")))
    found = select(*reports.c["id", "title", "owner", "code", "at"], LATER.label("later"))
    found = found.order_by(reports.c.id.desc())
    with ask.site.office.connect() as connection:
        rows = connection.execute(found.offset((page - 1) * ROWS).limit(ROWS + 1)).all()
        plan = sending.plan_of(connection)
        coming = sorted(sending.coming(connection, plan, ask.today)) if plan else []
    values: dict[str, Any] = {"rows": rows[:ROWS], "page": page, "more": len(rows) > ROWS}
    values |= {"plan": plan, "coming": coming, "names": accounts.names(ask.site.doors)}
    return show(ask, "periodic/every.html", 200, **values)


def freeze(ask: Ask) -> Response:
    if not ask.form:
        return ask.go(DESK)
    period, scope = (
        period_in(ask.form.get("period", ""), ask.today),
        scope_in(ask.form.get("scope", "")),
    )
    comment = "\n".join(map(tidy, ask.form.get("comment", "").splitlines())).strip()
    if len(comment) > LONGEST_COMMENT:
        raise Refused("parts.too_long", count=len(comment), limit=LONGEST_COMMENT)
    with ask.site.office.connect() as connection:
        frozen = freezing.take(connection, period, scope, ask.now, letterhead(ask.site), comment)
    return ask.go(f"{REPORTS}/{act_once(ask, lambda c: freezing.keep(c, frozen))}")


def one(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        row = read(connection, id_in(ask.path["id"]), reports)
        frozen = freezing.thawed(row["frozen"])
        period, scope = period_in(frozen.period, ask.today), scope_in(frozen.scope)
        now = Figures(connection, ask.today, scope).totals(period)
        sent = connection.execute(select(mails).filter_by(report=row["id"]).order_by("id")).all()
        later = connection.scalar(select(LATER).select_from(reports).filter_by(id=row["id"]))
        last = submitting.last_paper(connection, row["id"])
        values: dict[str, Any] = {"signers": submitting.signers(connection, ask), "later": later}
    values |= {"row": row, "official": paper.official_of(frozen), "sent": sent, "paper": last}
    values |= {"period": period, "bars": paper.bars_of(frozen), "frozen": frozen}
    values |= {"submits": ask.here.may(OFFICE) and not (last and last.state in STANDING)}
    values |= {"moved": any(now[it.work] != it.count for it in frozen.lines)}
    return show(ask, "periodic/one.html", 200, desk=desk_link(period, scope), **values)


def as_file(ask: Ask) -> Response:
    kind = ask.query.get("kind", "pdf")
    if kind not in paper.FORMATS:
        raise Refused("doors.no_page")
    with ask.site.office.connect() as connection:
        frozen = freezing.thawed(read(connection, id_in(ask.path["id"]), reports)["frozen"])
    return download(ask, make_file(paper.file_of, frozen, kind), paper.name_of(frozen, kind))


def set_plan(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        stored = sending.plan_of(connection)
    form = PlanForm(ask.here.language, ask.form or None, stored)
    form.addresses.required = any(form.data[kind] for kind in sending.KINDS)
    if ask.form and form.accepted():
        head = letterhead(ask.site)
        with change(ask.site.office, ask.by, ask.now) as c:
            own = {"owner": ask.by.actor, "council": head.council, "mark": head.mark}
            c.insert(plans, **form.data, **own, since=ask.today)
        return ask.go(REPORTS)
    return show(ask, "periodic/plan.html", 400 if form.errors else 200, form=form)
