"""Shows and edits the year's schedule of receptions, and shows a delegate their own days."""

from collections.abc import Iterable
from itertools import groupby
from typing import Any

from msgspec import structs
from sqlalchemy import func, select
from starlette.responses import Response

from hub.catalogue import text
from hub.clock import localtime
from hub.errors import UserError
from hub.meeting.state.meeting import Meeting
from hub.web.requests import PageRequest
from office.casework.letters.permissions import KEEP
from office.casework.letters.reception import papers, schedule
from office.casework.letters.reception.paths import OWN, PATH, SCHEDULE
from office.casework.letters.reception.schedule_form import DayForm, SeriesForm
from office.casework.letters.reception.tables import ReceptionDay, days, visits
from office.kit.acts import get_action_summary, run_idempotent, submission_key, undoable_changes
from office.kit.changes import Change
from office.kit.database.records import fetch_first
from office.kit.download import download
from office.kit.formats import parse_id
from office.kit.forms.fields import YEARS
from office.kit.ical import Appointment, build_calendar
from office.kit.rendering import render
from office.kit.rights import actor_of, may
from office.kit.rights.ability import Action, only_able
from office.sessions.members.rules import roster_of
from office.sessions.session.membership.queries import council_on


def year_asked(request: PageRequest) -> int:
    year = parse_id(request.query.get("year", ""))
    return year if year in YEARS else localtime(request.now).year


def year(request: PageRequest) -> Response:
    asked, today = year_asked(request), localtime(request.now).date()
    counted = select(visits.c.day, func.count()).join(days).where(schedule.in_year(asked))
    coming = select(days).where(schedule.HELD, days.c.day >= today).order_by(*schedule.IN_ORDER)
    receptions = schedule.list_days(request.db, schedule.in_year(asked))
    values: dict[str, Any] = {"done": get_action_summary(request.db, request, days)}
    values["visits"] = dict(request.db.execute(counted.group_by(visits.c.day)).all())
    values["without_host"] = schedule.without_host(request.db, receptions, today)
    values["coming"] = fetch_first(request.db, ReceptionDay, coming.limit(1))
    values["months"] = [
        (month, [*of_month])
        for month, of_month in groupby(receptions, lambda reception: reception.day.month)
    ]
    keeps = may(actor_of(request), KEEP, None)
    return render(
        request, "reception/schedule.html", year=asked, today=today, keeps=keeps, **values
    )


def add(request: PageRequest) -> Response:
    form = SeriesForm(request.user.language, _hosts(request), request.form or None)
    if not request.form:
        latest = select(days.c.place).order_by(days.c.id.desc()).limit(1)
        form.place.data = request.db.scalar(latest) or ""
        form.day.data = localtime(request.now).date()
    if not (request.form and form.accepted()):
        return render(request, "reception/day_form.html", form=form, row=None)
    values: dict[str, Any] = form.data | {"host": _host_name(request, form.person.data)}
    repeat, until = values.pop("repeat"), values.pop("until")
    first = schedule.NewDay(**values)
    try:
        run_idempotent(request, lambda tx: schedule.plan(tx, first, repeat, until))
    except UserError as error:
        return render(request, "reception/day_form.html", 400, form=form, row=None, refusal=error)
    return request.redirect(f"{PATH}?year={first.day.year}&done={submission_key(request)}")


def edit(request: PageRequest) -> Response:
    reception = schedule.get_day(request.db, parse_id(request.path["id"]))
    hosts = {reception.person: reception.host} | _hosts(request)
    form = DayForm(request.user.language, hosts, request.form or None, reception.as_dict())
    if "cancelled" in request.form:
        values: dict[str, Any] = {"cancelled": request.form["cancelled"] == "yes"}
    elif request.form and form.accepted():
        same = form.person.data == reception.person
        host = reception.host if same else _host_name(request, form.person.data)
        values = {**form.data, "host": host}
    else:
        return render(request, "reception/day_form.html", form=form, row=reception)
    try:
        run_idempotent(request, lambda tx: schedule.amend(tx, reception.id, **values))
    except UserError as error:
        return render(
            request, "reception/day_form.html", 400, form=form, row=reception, refusal=error
        )
    return request.redirect(f"{PATH}?year={values.get('day', reception.day).year}")


def undo(request: PageRequest) -> Response:
    def work(tx: Change) -> bool:
        for change_id in undoable_changes(
            tx.connection, request.form.get("undo", ""), request.session.person
        ):
            schedule.unplan(tx, change_id)
        return True

    run_idempotent(request, work)
    return request.redirect(
        f"{PATH}?year={parse_id(request.form.get('query', ''))}&done={submission_key(request)}"
    )


def as_file(request: PageRequest) -> Response:
    """Send the schedule as a notice or a calendar file. Hosts who cannot act are left unnamed."""
    asked, month = year_asked(request), parse_id(request.query.get("month", ""))
    stored = schedule.list_days(request.db, schedule.in_year(asked))
    unnamed = schedule.without_host(request.db, stored, request.today)
    receptions = [
        structs.replace(reception, host="") if reception.id in unnamed else reception
        for reception in stored
    ]
    if request.query.get("format") == "ics":
        return _calendar(request, receptions, SCHEDULE)
    month = month if month <= 12 else 0
    held = [
        reception
        for reception in receptions
        if not reception.cancelled and month in (0, reception.day.month)
    ]
    return papers.send(
        request, papers.notice(request, held, asked, month), f"lich-tiep-cong-dan-{asked}"
    )


def my_schedule(request: PageRequest) -> Response:
    theirs = days.c.person == request.session.person, days.c.day >= localtime(request.now).date()
    receptions = schedule.list_days(request.db, *theirs)
    if request.query.get("format") == "ics":
        return _calendar(request, receptions, OWN)
    return render(request, "reception/own.html", rows=receptions)


def _calendar(request: PageRequest, receptions: Iterable[ReceptionDay], path: str) -> Response:
    settings, title = request.site.auth.settings, text(request.user.language, "reception.title")
    appointments = (
        Appointment(
            uid=reception.uid,
            sequence=reception.sequence,
            changed_at=reception.changed_at,
            summary=f"{title} · {reception.host}",
            starts=f"{reception.day}T{reception.starts}",
            ends=f"{reception.day}T{reception.ends}",
            place=reception.place,
            link=settings.public_origins[0] + path,
            cancelled=reception.cancelled,
        )
        for reception in receptions
    )
    content = build_calendar("Reception", appointments, settings.smtp_from)
    return download(request, content, "tiep-cong-dan.ics")


def _council(request: PageRequest) -> Meeting:
    return council_on(request.db, request.site, request.today)


def _hosts(request: PageRequest) -> dict[str, str]:
    roster = sorted(roster_of(_council(request)), key=lambda delegate: not delegate.leads)
    names = {delegate.id: delegate.listed for delegate in roster}
    return only_able(request.db, request, Action.SERVE, names)


def _host_name(request: PageRequest, person: str) -> str:
    return schedule.host_named(_council(request).people[person])
