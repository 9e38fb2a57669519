"""Turns the form into one meeting or a series, and stores replies.

A meeting's usual day is the one that its series' pattern gives, before any move for a holiday.
"""

from collections.abc import Iterable, Mapping, Sequence
from datetime import date, datetime, time
from typing import Any, NamedTuple

from msgspec.structs import asdict, replace
from sqlalchemy import select

from hub.auth.audit import ActingUser
from hub.catalogue import text
from hub.errors import UserError
from hub.meeting.conditions import has_begun
from hub.meeting.state.host_state import MeetingPurpose
from hub.meeting.state.meeting import Item, Meeting
from hub.web.requests import PageRequest
from office.council.deadlines.calculator import load_deadlines
from office.kit.changes import Change, change
from office.kit.notices import notify
from office.kit.same_person import same_name
from office.kit.shortcuts import or_404
from office.planning.agenda.operations import Agenda, Matter
from office.planning.agenda.tables import links
from office.planning.invitations import queries, rules
from office.planning.invitations.access import get_unopened
from office.planning.invitations.forms import MeetingForm, OutsideGuest, ReplyForm, account_prefix
from office.planning.invitations.notifications import announce
from office.planning.invitations.paths import MEETINGS
from office.planning.invitations.rules import Holidays, Repeat, Reply
from office.planning.invitations.tables import announcements, invitations
from office.sessions.documents.tables import documents, paper_items
from office.sessions.meetings.excuses import record_excuses
from office.sessions.meetings.operations import (
    create_meeting,
    draft_of,
    host_of,
    plan_meeting,
    update_meeting,
)
from office.sessions.meetings.rules import Guest, MeetingDraft
from office.sessions.session.access import FORM_TIMEOUT, SessionContext, command_id
from office.sessions.session.agenda import agenda_items

MAX_SUBSTITUTES = 5  # typed names for one invitation; each makes an account and a mail


class Occurrence(NamedTuple):
    """One meeting that a form creates or changes, alone or as part of a series."""

    draft: MeetingDraft
    usual_day: date | None  # set if it takes a new place in a series
    context: SessionContext | None = None  # the meeting that it replaces


def form_values(meeting: Meeting) -> dict[str, Any]:
    """Return the values with which `MeetingForm` shows a stored meeting."""
    draft = draft_of(meeting)
    usual_name = text("vi", f"bodies.name_{draft.purpose}", body=host_of(meeting).name)
    return {
        "body": next(iter(draft.bodies), ""),
        "joint": tuple(sorted(draft.bodies[1:])),
        "purpose": draft.purpose,
        "day": draft.starts.date(),
        "hour": f"{draft.starts:%H:%M}",
        "until": f"{draft.ends:%H:%M}",
        "venue": draft.venue,
        "online": ("yes",) if draft.online else (),
        "agenda": tuple(item.title for item in agenda_items(meeting)),
        "guests": tuple(sorted(guest.person for guest in draft.guests)),
        "name": "" if draft.name == usual_name else draft.name,
        "chair": draft.chair,
        "secretary": draft.secretary,
    }


def new_occurrences(
    request: PageRequest, form: MeetingForm, carried: Sequence[Matter]
) -> list[Occurrence]:
    """Return the meetings that a new form asks for. Only the first has an agenda."""
    first = form.day.data
    draft = MeetingDraft(
        bodies=form.bodies,
        starts=_at(first, form.hour.data),
        ends=_at(first, form.until.data) if form.until.data else None,
        name=form.name.data,
        venue=form.venue.data,
        online=bool(form.online.data),
        purpose=MeetingPurpose(form.purpose.data),
        guests=_added_guests(request, form),
        chair=form.chair.data,
        secretary=form.secretary.data,
    )
    typed = rules.without_titles(form.agenda.data, [matter.title for matter in carried])
    opening = replace(draft, agenda=tuple(typed))
    if not form.repeat.data:
        return [Occurrence(opening, None)]
    works = load_deadlines(request.db).works
    days = rules.series_days(
        first, Repeat(form.repeat.data), form.count.data, Holidays(form.holidays.data), works
    )
    drafts = {day: _moved(draft, _at(day, form.hour.data)) for day in days} | {first: opening}
    return [
        Occurrence(_with_series_name(drafts[day], form, usual), usual)
        for day, usual in days.items()
    ]


def _with_series_name(draft: MeetingDraft, form: MeetingForm, usual_day: date) -> MeetingDraft:
    """Return the draft under its name in the series, which may include the month.

    The form's own meeting keeps a month that was just typed.
    """
    typed = form.has_changed(form.name) and rules.MONTH.search(draft.name)
    if typed and draft.starts.date() == form.day.data:
        return draft
    body = ", ".join(form.joint.choices[key] for key in form.bodies)
    name = draft.name or text("vi", f"bodies.name_{draft.purpose}", body=body)
    return replace(draft, name=rules.name_in_series(name, Repeat(form.repeat.data), usual_day))


def edited_occurrences(
    request: PageRequest, form: MeetingForm, context: SessionContext
) -> list[Occurrence]:
    """Return the edited meeting and, if the form asks for it, the later ones of its series.

    Only the changed fields are applied, so that later meetings keep their own differences.
    """
    current = queries.get_announcement(request.db, context.number)
    works = load_deadlines(request.db).works
    draft = _edited_draft(request, form, context, form.day.data)
    if not (form.for_series and current and current.series):
        return [Occurrence(draft, None, context)]
    if not form.repeat.data:
        raise UserError("invitations.cancel_instead")
    assert current.usual_day is not None  # it is stored together with `series`
    first = form.day.data if form.has_changed(form.day, form.repeat) else None
    renamed = first or form.has_changed(form.name)
    if renamed:
        draft = _with_series_name(draft, form, first or current.usual_day)
    occurrences = [Occurrence(draft, first, context)]
    step = 0
    for announcement in queries.later_in_series(request, context.number):
        assert announcement.usual_day is not None  # it is in the same series
        usual = None
        day = datetime.fromisoformat(announcement.starts).date()
        if first:  # a cancelled repeat leaves its gap
            gap = rules.steps_between(
                current.usual_day, announcement.usual_day, Repeat(current.repeat)
            )
            step = max(step + 1, gap if announcement.repeat == current.repeat else 0)
            usual = rules.occurrence(first, Repeat(form.repeat.data), step)
            day = rules.actual_day(usual, Holidays(current.holidays), works)
        later = get_unopened(request, announcement.session)
        draft = _edited_draft(request, form, later, day)
        if renamed:
            draft = _with_series_name(draft, form, usual or announcement.usual_day)
        occurrences.append(Occurrence(draft, usual, later))
    return occurrences


def _edited_draft(
    request: PageRequest, form: MeetingForm, context: SessionContext, day: date
) -> MeetingDraft:
    """Return a meeting's draft on `day`, with the fields that the form has changed."""
    changed = {name: field.data for name, field in form.fields.items() if form.has_changed(field)}
    values = form_values(context.meeting) | changed
    draft = _moved(draft_of(context.meeting), _at(day, values["hour"]))
    if values["until"] > values["hour"]:  # otherwise it keeps its length
        draft = replace(draft, ends=_at(day, values["until"]))
    if "agenda" in changed:
        draft = replace(draft, agenda=_edited_agenda(request, form, context))
    removed = set(form.guests.object_data or ()) - set(form.guests.data)
    kept = (guest for guest in draft.guests if guest.person not in removed)
    return replace(
        draft,
        bodies=(values["body"], *values["joint"]),
        online=bool(values["online"]),
        purpose=MeetingPurpose(values["purpose"]),
        guests=(*kept, *_added_guests(request, form)),
        **{name: values[name] for name in ("name", "venue", "chair", "secretary")},
    )


def _edited_agenda(
    request: PageRequest, form: MeetingForm, context: SessionContext
) -> tuple[Item, ...]:
    """Return a meeting's items after the form's edit of the agenda.

    Refuse to remove an item that has documents or is marked as secret.
    """
    items = agenda_items(context.meeting)
    current_titles = tuple(item.title for item in items)
    before = form.agenda.object_data or ()
    titles = form.agenda.data
    if current_titles != before:
        titles = rules.merge_titles(current_titles, before, titles)
    used = select(documents.c.item).filter_by(session=context.number)
    secret = select(paper_items.c.item).filter_by(session=context.number)
    linked = request.db.scalars(select(links.c.item).filter_by(session=context.number))
    agenda = rules.edit_agenda(items, titles, linked.all())
    lost = set(request.db.scalars(used.union(secret))) - {item.id for item in agenda}
    for item in items:
        if item.id in lost:
            raise UserError("invitations.item_has_files", title=item.title)
    return agenda


def _added_guests(request: PageRequest, form: MeetingForm) -> tuple[Guest, ...]:
    """Return the guests whom the form has newly ticked or typed."""
    before = form.guests.object_data or ()
    return (
        *(Guest(person=person) for person in form.guests.data if person not in before),
        *(
            Guest(person=key, name=guest.name, title=guest.title)
            for key, guest in outside_guests(request, form).items()
        ),
    )


def outside_guests(request: PageRequest, form: MeetingForm) -> dict[str, OutsideGuest]:
    """Return the typed guests by the ids of their accounts."""
    scope = f"{request.session.person} {command_id(request)}"
    return {guest.account(scope): guest for guest in form.outside.data}


def without_repeated_guests(
    request: PageRequest, form: MeetingForm, occurrences: Sequence[Occurrence]
) -> tuple[list[Occurrence], list[str]]:
    """Remove the typed guests whom a meeting already lists.

    Return the meetings, and warnings about those guests and about namesakes.
    """
    typed = outside_guests(request, form)
    if not typed:
        return list(occurrences), []
    kept, warnings = [], []
    for occurrence in occurrences:
        draft = occurrence.draft
        people = plan_meeting(request.site, request.session.person, draft).people
        listed = [
            person
            for person in people
            if person.id not in typed and rules.ATTENDING & set(person.roles)
        ]
        repeated = set()
        for key, guest in typed.items():
            if any(guest.is_same(person.name, person.title) for person in listed):
                repeated.add(key)
                warnings.append(("invitations.guest_listed", guest.name))
            elif any(same_name(guest.name, person.name) for person in listed):
                warnings.append(("invitations.guest_namesake", guest.name))
        guests = tuple(guest for guest in draft.guests if guest.person not in repeated)
        kept.append(occurrence._replace(draft=replace(draft, guests=guests)))
    return kept, [text(request.user.language, key, name=name) for key, name in warnings]


def _at(day: date, hour: str) -> datetime:
    return datetime.combine(day, time.fromisoformat(hour))


def _moved(draft: MeetingDraft, starts: datetime) -> MeetingDraft:
    """Return the draft with another start and the same length."""
    ends = starts + (draft.ends - draft.starts) if draft.ends else None
    return replace(draft, starts=starts, ends=ends)


def save(
    request: PageRequest,
    form: MeetingForm,
    occurrences: Sequence[Occurrence],
    carried: Sequence[Matter],
) -> int:
    """Store the meetings, and return the number of the first.

    Its agenda starts with the `carried` matters. If one meeting fails, those that were already
    stored are still announced.
    """
    days: dict[int, date | None] = {}
    addresses = {key: guest.address for key, guest in outside_guests(request, form).items()}
    try:
        for step, occurrence in enumerate(occurrences):
            days[_store(request, occurrence, step)] = occurrence.usual_day
        Agenda.of(request, next(iter(days))).start_with(carried)
    finally:
        meetings = load_meetings(request, days)
        with change(request.site.office, request.acting_user, request.now) as tx:
            announce(tx, request.site, meetings, addresses)
            _place_in_series(tx, form, days)
    return next(iter(days))


def _record_excused(request: PageRequest, number: int) -> None:
    """Mark those who declined with a reason, or send a substitute, as excused in the attendance."""
    meeting = request.site.sessions.meeting(number, FORM_TIMEOUT)
    people = queries.excused(request.db, number, meeting)
    record_excuses(request.site, number, people)


def _store(request: PageRequest, occurrence: Occurrence, step: int) -> int:
    """Create or update one meeting, and return its number. `step` is its place in the form."""
    person = request.session.person
    draft, _, context = occurrence
    if context is None:
        return create_meeting(request.site, person, draft, command_id(request, step))
    before = asdict(draft_of(context.meeting))
    changes = {name: value for name, value in asdict(draft).items() if value != before[name]}
    changes["ends"] = draft.ends
    update_meeting(request.site, person, context.number, after=context.meeting.number, **changes)
    return context.number


def _place_in_series(tx: Change, form: MeetingForm, days: Mapping[int, date | None]) -> None:
    """Record the series and pattern of each meeting that has a usual day in `days`."""
    for number, usual in days.items():
        if usual and (announcement := queries.get_announcement(tx.connection, number)):
            tx.update(
                announcements,
                announcement.id,
                series=announcement.series or min(days),
                repeat=form.repeat.data,
                holidays=announcement.holidays or form.holidays.data,
                usual_day=usual,
            )


def load_meetings(request: PageRequest, numbers: Iterable[int]) -> dict[int, Meeting]:
    return {number: request.site.sessions.meeting(number, FORM_TIMEOUT) for number in numbers}


def may_send_substitute(meeting: Meeting, person: str) -> bool:
    """Return whether the body allows substitutes, and the person is not one themselves."""
    return host_of(meeting).rules.substitutes and not meeting.people[person].represents


def save_reply(
    request: PageRequest, context: SessionContext, person: str, form: ReplyForm, user: ActingUser
) -> None:
    """Record a reply. A substitute joins the meeting's list, and leaves it with the next reply."""
    meeting = context.meeting
    reply = request.form.get("reply", "")
    if reply not in tuple(Reply):
        raise UserError("parts.not_offered")
    if has_begun(meeting):
        raise UserError("invitations.begun")
    draft = draft_of(meeting)
    if request.form.get("starts") not in (None, f"{draft.starts:%Y-%m-%dT%H:%M}"):
        raise UserError("invitations.moved_meanwhile")
    guests = [guest for guest in draft.guests if guest.represents != person]
    addresses = {}
    if reply == Reply.SUBSTITUTE:
        guests.append(_substitute(request, context, person, form))
        addresses[guests[-1].person] = "" if form.colleague.data else form.address.data
    replaced = {guest.person for guest in guests} != {guest.person for guest in draft.guests}
    if replaced:
        update_meeting(
            request.site, user.actor, context.number, after=meeting.number, guests=tuple(guests)
        )
    with change(request.site.office, user, request.now) as tx:
        # Read under the lock, so that two replies cannot announce their lists in the wrong order.
        announce(tx, request.site, load_meetings(request, [context.number]), addresses)
        invitation = or_404(queries.invitations_to(tx.connection, context.number).get(person))
        tx.update(invitations, invitation.id, reply=reply, note=form.note.data)
        organizer = host_of(meeting).organizer
        is_news = replaced or reply != invitation.reply
        if reply != Reply.ACCEPTED and is_news and organizer != user.actor:
            notify(
                tx.connection,
                organizer,
                f"invitations.told_{reply}",
                tx.now,
                link=f"{MEETINGS}/{context.number}",
                who=invitation.name,
                name=meeting.session.name,
            )
    _record_excused(request, context.number)


def _substitute(
    request: PageRequest, context: SessionContext, person: str, form: ReplyForm
) -> Guest:
    """Return the colleague or outsider whom a reply names as the person's substitute."""
    if not may_send_substitute(context.meeting, person):
        raise UserError("invitations.no_substitutes")
    if bool(form.colleague.data) == bool(form.name.data):
        raise UserError("invitations.name_one")
    if form.colleague.data:
        return Guest(person=form.colleague.data, represents=person)
    scope = f"substitute {context.number} {person}"
    key = OutsideGuest(form.name.data, form.title.data, form.address.data).account(scope)
    invited = {key, *queries.invitations_to(request.db, context.number)}
    if sum(other.startswith(account_prefix(scope)) for other in invited) > MAX_SUBSTITUTES:
        raise UserError("invitations.many_substitutes")
    return Guest(person=key, name=form.name.data, title=form.title.data, represents=person)
