"""The weekly work schedule: who sees each entry, entries added by hand, and the paper."""

from datetime import date, timedelta

from sqlalchemy import Connection
from starlette.responses import Response

from hub.auth import accounts
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.database.records import get_or_404
from office.kit.download import download, make_file
from office.kit.formats import parse_id
from office.kit.forms import CheckboxesField, DateField, Field, Form, Invalid, TextField, with_ticks
from office.kit.forms.hour_field import HourField
from office.kit.forms.views import render_form, save_form
from office.kit.rights.ability import Action, find_unable
from office.kit.shortcuts import or_404
from office.planning.calendars import store
from office.planning.calendars.calendar_entries import manual_key
from office.planning.calendars.papers import weekly_schedule
from office.planning.calendars.paths import PATH
from office.planning.calendars.rules import week_of, wording_of
from office.planning.calendars.tables import ManualEntry, manual_entries
from office.planning.calendars.views import AUDIENCES, all_entries, calendar, requested_day
from office.sessions.meetings.queries import list_bodies
from office.sessions.members.rules import roster_of
from office.sessions.session.membership.queries import council_on
from office.text.official.files import MAKERS

LONGEST = timedelta(days=92)


class EntryForm(Form):
    title = TextField("calendars.content", required=True, width=6, longest=400)
    day = DateField("calendars.from_day", required=True, width=2)
    starts = HourField("calendars.starts")
    last_day = DateField("calendars.to_day", width=2)
    ends = HourField("calendars.ends")
    chair = TextField("calendars.chair", width=3)
    place = TextField("calendars.place", width=3)
    attendees = TextField("calendars.attendees", width=6, longest=400)
    note = TextField("calendars.note", width=6, longest=400)
    people = CheckboxesField("calendars.people")

    def validate_last_day(self, field: Field) -> None:
        """Refuse a last day before the first, or more than `LONGEST` after it."""
        if self.day.data and not self.day.data <= field.data <= self.day.data + LONGEST:
            raise Invalid(field, "calendars.last_day_unlikely")

    def validate_ends(self, field: Field) -> None:
        """Refuse an end without a start, or one that is not after the start on the same day."""
        same_day = self.last_day.data in (None, self.day.data)
        if not self.starts.data or (same_day and field.data <= self.starts.data):
            raise Invalid(field, "calendars.ends_early")


def share(request: PageRequest) -> Response:
    """Save the audiences that the form chose for a week's entries.

    Only what the user changed is saved, so that an old page undoes nobody's choice.
    """
    chosen = []
    for entry in all_entries(request, *week_of(requested_day(request))):
        name = request.form.get(entry.key, "")
        shown, _, wording = request.form.get(f"was:{entry.key}", "").partition(":")
        if entry.cancelled or not entry.shareable or name not in AUDIENCES or name == shown:
            continue
        if wording != wording_of(entry):
            return calendar(request, UserError("calendars.changed_meanwhile"))
        if AUDIENCES[name] is not entry.audience:
            chosen.append((entry, AUDIENCES[name]))

    def work(tx: Change) -> bool:
        for entry, audience in chosen:
            store.choose_audience(tx, entry, audience)
        return True

    run_idempotent(request, work)
    return request.redirect(f"{PATH}?day={requested_day(request)}&saved")


def as_file(request: PageRequest) -> Response:
    ending = request.query.get("format", "pdf")
    maker = or_404(MAKERS.get(ending))
    first, last = week_of(requested_day(request))
    paper = weekly_schedule(request, first, last, request.query.get("body", ""))
    return download(request, make_file(maker, paper), f"lich-cong-tac-tuan-{first}.{ending}")


def edit_entry(request: PageRequest) -> Response:
    candidates = _candidates(request)
    names = accounts.names(request.site.auth)

    def build(connection: Connection) -> EntryForm:
        stored = _get_manual_entry(connection, request)
        form = EntryForm(
            request.user.language,
            with_ticks(request, "people"),
            stored.as_dict() if stored else None,
        )
        chosen = {
            key: candidates.get(key) or names.get(key, key)
            for key in (stored.people if stored else ())
        }
        form.people.choices = chosen | candidates
        if not (request.form or stored):
            form.day.data = requested_day(request)
        return form

    def save(tx: Change, form: EntryForm) -> int:
        if stored := _get_manual_entry(tx.connection, request):
            tx.update(manual_entries, stored.id, **form.data)
        else:
            tx.insert(manual_entries, **form.data)
        return int(form.day.data.toordinal())

    if day := save_form(request, build, save):
        return request.redirect(f"{PATH}?day={date.fromordinal(day)}&saved")
    form = build(request.db)
    return render_form(request, form, "calendars/entry.html", is_new="id" not in request.path)


def remove_entry(request: PageRequest) -> Response:
    """Delete an entry that was added by hand, with its chosen audience, and show its week."""

    def work(tx: Change) -> str:
        stored = get_or_404(tx.connection, ManualEntry, parse_id(request.path["id"]))
        store.forget_choice(tx, manual_key(stored.id))
        tx.delete(manual_entries, stored.id)
        return str(stored.day)

    return request.redirect(f"{PATH}?day={run_idempotent(request, work)}&saved")


def _get_manual_entry(connection: Connection, request: PageRequest) -> ManualEntry | None:
    if "id" not in request.path:
        return None
    return get_or_404(connection, ManualEntry, parse_id(request.path["id"]))


def _candidates(request: PageRequest) -> dict[str, str]:
    """Return the names of the bodies' members, the Standing Committee first, and all delegates."""
    bodies = list_bodies(request.db, request.today).values()
    roster = roster_of(council_on(request.db, request.site, request.today))
    unable = find_unable(request.db, request.site, Action.WORK, request.today)
    delegates = {person.id: person.listed for person in roster}
    names = accounts.names(request.site.auth) | delegates
    people = (*(person for body in bodies for person in body.members), *delegates)
    return {person: names[person] for person in people if person in names.keys() - unable}
