"""The pages of the periodic reports: their list, their mailing plan, one report, and its files."""

import re
from functools import partial
from typing import Any

from sqlalchemy import Connection, func, select
from starlette.responses import Response

from hub.auth import accounts
from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from hub.web.users import Site
from office.casework.petitions.report.paper import OFFICIAL
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.database.records import Record, fetch_all, get_or_404
from office.kit.download import download, make_file
from office.kit.formats import parse_id
from office.kit.forms.fields import EmailField, Invalid, NumberField, normalize_email
from office.kit.forms.form import Form
from office.kit.forms.views import render_form, save_form
from office.kit.paging import paginate
from office.kit.rendering import paper_mark, render
from office.kit.tabular.cells import tidy
from office.oversight.centre.charts import lay_out_trend
from office.oversight.centre.figures import Figures
from office.oversight.centre.links import DESK, REPORTS, desk_link
from office.oversight.centre.periodic import draft, mail, paper, snapshot
from office.oversight.centre.periodic.differences import in_words
from office.oversight.centre.periodic.tables import ReportMail, StoredReport, mails, plans, reports
from office.oversight.centre.periods import parse_period, parse_scope
from office.papers.paperwork.store import last_editions

ROWS, LONGEST_COMMENT = 30, 4000
_other = reports.alias()
_same = _other.c.period == reports.c.period, _other.c.scope == reports.c.scope
# The latest report of the same period and scope, if that is another.
LATER = select(func.max(_other.c.id)).where(*_same, _other.c.id > reports.c.id).scalar_subquery()

LATEST_DAY, MOST_ADDRESSES = 28, 20


class DayField(NumberField):
    width = 2

    def parse(self, raw_value: str) -> int:
        if not 1 <= (day := super().parse(raw_value)) <= LATEST_DAY:
            raise Invalid(self, "periodic.day_wrong", most=LATEST_DAY)
        return day


class AddressesField(EmailField):
    """Several e-mail addresses, stored one to a line and without repeats."""

    control, longest, width = "textarea", 2000, 6

    def parse(self, raw_value: str) -> str:
        each = dict.fromkeys(filter(None, re.split(r"[\s,;<>]+", raw_value.lower())))
        if wrong := next((entry for entry in each if not normalize_email(entry)), ""):
            raise Invalid(self, "periodic.address_wrong", address=wrong)
        if len(each) > MOST_ADDRESSES:
            raise Invalid(self, "periodic.many_addresses", most=MOST_ADDRESSES)
        return "\n".join(each)


class PlanForm(Form):
    month = DayField("periodic.day_month")
    quarter = DayField("periodic.day_quarter")
    year = DayField("periodic.day_year")
    addresses = AddressesField("periodic.addresses")


class _ListedReport(Record, frozen=True):
    id: int
    title: str
    owner: str
    code: str
    at: int
    later: int | None  # the report that has replaced it


def letterhead(site: Site) -> snapshot.Letterhead:
    return snapshot.Letterhead(site.council(), paper_mark(site.at_hand(), OFFICIAL))


def list_page(request: PageRequest) -> Response:
    query = select(*reports.c["id", "title", "owner", "code", "at"], LATER.label("later"))
    query = query.order_by(reports.c.id.desc())
    rows, paginator = paginate(request.db, request, query, ROWS, path=REPORTS)
    plan, form = mail.plan_of(request.db), _plan_form(request, request.db)
    coming = sorted(mail.coming(request.db, plan, request.today)) if plan else []
    values: dict[str, Any] = {"rows": [*map(_ListedReport.from_row, rows)], "paginator": paginator}
    values |= {"plan": plan, "coming": coming, "names": accounts.names(request.site.auth)}
    return render_form(request, form, "periodic/every.html", **values)


def freeze(request: PageRequest) -> Response:
    if not request.form:
        return request.redirect(DESK)
    period = parse_period(request.form.get("period", ""), request.today)
    scope = parse_scope(request.form.get("scope", ""))
    comment = "\n".join(map(tidy, request.form.get("comment", "").splitlines())).strip()
    if len(comment) > LONGEST_COMMENT:
        raise UserError("parts.too_long", count=len(comment), limit=LONGEST_COMMENT)
    frozen = snapshot.take(
        request.db, period, scope, request.now, letterhead(request.site), comment
    )
    return request.redirect(
        f"{REPORTS}/{run_idempotent(request, lambda tx: snapshot.keep(tx, frozen))}"
    )


def report_page(request: PageRequest) -> Response:
    report = get_or_404(request.db, StoredReport, parse_id(request.path["id"]))
    frozen = snapshot.decode_report(report.frozen)
    period, scope = parse_period(frozen.period, request.today), parse_scope(frozen.scope)
    figures = Figures(request.db, request.today, scope)
    changed = snapshot.differences_since(figures, period, frozen)
    sent = fetch_all(
        request.db, ReportMail, select(mails).filter_by(report=report.id).order_by("id")
    )
    later = request.db.scalar(select(LATER).select_from(reports).filter_by(id=report.id))
    subject = f"{draft.KIND}:{report.id}"
    editions = last_editions(request.db, [subject])
    values: dict[str, Any] = {"row": report, "official": paper.official_of(frozen), "sent": sent}
    values |= {"period": period, "bars": paper.bars_of(frozen), "frozen": frozen}
    values |= {"later": later, "subject": subject, "editions": editions}
    values |= {"moved": changed is not None, "why": in_words(request.user.language, changed or ())}
    values |= {"charts": paper.charts_in(frozen), "trend": lay_out_trend(frozen.months)}
    values |= {"debts": frozen.debts[: paper.DRAWN]}
    return render(request, "periodic/one.html", 200, desk=desk_link(period, scope), **values)


def as_file(request: PageRequest) -> Response:
    kind = request.query.get("kind", "pdf")
    if kind not in paper.FORMATS:
        raise NotFound
    frozen = snapshot.decode_report(
        get_or_404(request.db, StoredReport, parse_id(request.path["id"])).frozen
    )
    return download(request, make_file(paper.file_of, frozen, kind), paper.name_of(frozen, kind))


def set_plan(request: PageRequest) -> Response:
    head = letterhead(request.site)

    def save(tx: Change, form: PlanForm) -> int:
        own = {"owner": request.acting_user.actor, "council": head.council, "mark": head.mark}
        return int(tx.insert(plans, **form.data, **own, since=request.today))

    saved = save_form(request, partial(_plan_form, request), save)
    return request.redirect(REPORTS) if saved else list_page(request)


def _plan_form(request: PageRequest, connection: Connection) -> PlanForm:
    """Return the plan's form. Addresses are required once any report has a day."""
    plan = mail.plan_of(connection)
    form = PlanForm(request.user.language, request.form or None, plan.as_dict() if plan else None)
    form.addresses.required = any(form.data[kind] for kind in mail.KINDS)
    return form
