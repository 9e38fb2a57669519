"""The page that sets how long recordings are kept, and the warning on the to-do page."""

from collections.abc import Iterator
from itertools import groupby
from operator import attrgetter

from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.catalogue import text
from hub.errors import NotFound, UserError
from hub.meeting.sitting.terms import distinct_names
from hub.web.rendering import may_see
from hub.web.requests import PageRequest
from hub.web.users import known_outlines
from office.decisions.record.recordings import retention
from office.decisions.record.recordings.queries import retention_days
from office.decisions.record.recordings.retention import Recording
from office.decisions.record.recordings.tables import choices, warnings
from office.kit.changes import change
from office.kit.formats import parse_id
from office.kit.forms import Field, Form, Invalid, NumberField
from office.kit.forms.views import render_form, save_form
from office.kit.rendering import render
from office.kit.today import Todo

PATH = "/office/recordings"
PERIOD_PATH = f"{PATH}/period"
MIN_DAYS, MAX_DAYS = 30, 36_500
CHOICES = {"keep": True, "release": False, "reset": None}


class PeriodForm(Form):
    days = NumberField("recordings.days")

    def validate_days(self, field: Field) -> None:
        if field.data is not None and not MIN_DAYS <= field.data <= MAX_DAYS:
            raise Invalid(field, "recordings.bad_days", least=MIN_DAYS, most=MAX_DAYS)


def page(request: PageRequest) -> Response:
    days, form = retention_days(request.db), _form(request, request.db)
    chosen = {row.session: row.keep for row in request.db.execute(select(choices))}
    by_meeting = groupby(_recordings(request, days), attrgetter("session"))
    outlines = known_outlines(request.site, request.user)
    return render_form(
        request,
        form,
        "recordings/retention.html",
        days=days,
        meetings=[(number, list(recordings)) for number, recordings in by_meeting],
        names=distinct_names(outlines),
        chosen=chosen,
        warning_days=retention.WARNING.days,
    )


def save_period(request: PageRequest) -> Response:
    """Save the period. For a first or a shorter one, first say what it will delete."""
    old, form = retention_days(request.db), _form(request, request.db)
    if not form.accepted():
        return page(request)
    new = form.data["days"]
    if new and (old is None or new < old) and "confirmed" not in request.form:
        soon = request.today + retention.WARNING
        due = [
            recording
            for recording in _recordings(request, new)
            if recording.delete_on and recording.delete_on <= soon
        ]
        values = {"days": new, "count": len(due), "soon": soon, "shown": form.mark(form.days)}
        return render(request, "recordings/confirm.html", **values)
    saved = save_form(
        request,
        lambda connection: _form(request, connection),
        lambda tx, form: retention.set_period(tx, form.data["days"]),
    )
    return request.redirect(PATH) if saved else page(request)


def choose(request: PageRequest) -> Response:
    session, choice = parse_id(request.form.get("meeting", "")), request.form.get("choice", "")
    if choice not in CHOICES or session not in retention.read_meetings(request.site.auth.settings):
        raise NotFound
    if choice != "keep" and not may_see(request.site, request.user, PERIOD_PATH):
        raise UserError("recordings.administrator_only")
    with change(request.site.office, request.acting_user, request.now) as tx:
        retention.choose(tx, session, CHOICES[choice])
    return request.redirect(PATH)


def today(request: PageRequest) -> Iterator[Todo]:
    if not may_see(request.site, request.user, PATH):
        return
    folder = request.site.auth.settings.recordings_dir
    warned = request.db.execute(select(warnings)).all()
    if days := [
        warning.delete_on
        for warning in warned
        if (folder / str(warning.session) / warning.sitting).is_dir()
    ]:
        yield Todo(
            title=text(request.user.language, "recordings.todo", count=len(days)),
            path=PATH,
            act=text(request.user.language, "recordings.review"),
            due=min(days),
        )


def _form(request: PageRequest, connection: Connection) -> PeriodForm:
    stored = {"days": retention_days(connection)}
    return PeriodForm(request.user.language, request.form or None, stored)


def _recordings(request: PageRequest, days: int | None) -> list[Recording]:
    """Return all recordings, with the days on which a period of `days` would delete them."""
    settings = request.site.auth.settings
    meetings = retention.read_meetings(settings)
    return list(retention.recordings_of(request.db, settings, meetings, days, request.today))
