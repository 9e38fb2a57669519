"""Starts an instant meeting, and lists the calls that the user can join today."""

from collections.abc import Iterator
from datetime import timedelta

from starlette.responses import Response

from hub.auth.accounts import list_accounts
from hub.catalogue import text
from hub.clock import localtime
from hub.errors import UserError
from hub.meeting.base import CommandContext
from hub.meeting.deadlines import derived_id
from hub.meeting.sitting.outline import Outline
from hub.meeting.sitting.schedule import Timing
from hub.meeting.sitting.session import OpenSitting
from hub.web.requests import PageRequest
from office.kit.rendering import render
from office.kit.today import Todo
from office.sessions.meetings.operations import SITTING, create_meeting
from office.sessions.meetings.permissions import known_meetings, organized_bodies
from office.sessions.meetings.rules import MeetingDraft
from office.sessions.session.access import command_id

PATH = "/office/meet-now"
MAX_RUNNING = 3  # instant meetings of one organizer
LENGTH = timedelta(hours=1)


def form(request: PageRequest, refusal: UserError | None = None) -> Response:
    return render(
        request,
        "calls/start.html",
        refusal=refusal,
        typed=request.form,
        bodies=organized_bodies(request),
        calls=_calls_today(request),
    )


def start(request: PageRequest) -> Response:
    """Create an instant meeting, open its sitting, and redirect into the call."""
    person = request.session.person
    try:
        number = create_meeting(request.site, person, _draft(request), command_id(request))
    except UserError as error:
        return form(request, error)
    opening = (derived_id("meet_now", number), OpenSitting(sitting=SITTING))
    request.site.sessions.ask(number, CommandContext(person, request.now), [opening])
    return request.redirect(f"/call/{number}#join")


def today(request: PageRequest) -> Iterator[Todo]:
    act = text(request.user.language, "words.call")
    for number, outline in _calls_today(request).items():
        if outline.begun:
            yield Todo(title=outline.session.name, detail=act, path=f"/call/{number}", act=act)


def _draft(request: PageRequest) -> MeetingDraft:
    """Return the meeting that the form asks for.

    Refuse if media are off, the user may not call the body, or they have too many calls.
    """
    person = request.session.person
    if request.site.auth.settings.media == "off":
        raise UserError("calls.media_off")
    body = request.form.get("body", "")
    if body and body not in organized_bodies(request):
        raise UserError("doors.not_allowed")
    hosts = (outline.host for outline in _calls_today(request).values() if outline.host)
    if sum(host.instant and host.organizer == person for host in hosts) >= MAX_RUNNING:
        raise UserError("calls.too_many", most=MAX_RUNNING)
    names = {account.person: account.name for account in list_accounts(request.site.auth)}
    name = request.form.get("name", "").strip() or text("vi", "calls.usual", name=names[person])
    now = localtime(request.now).replace(tzinfo=None)
    return MeetingDraft(
        bodies=(body,) if body else (),
        starts=now,
        ends=now + LENGTH,
        name=name,
        agenda=(name,),
        online=True,
        instant=True,
        usual_guests=False,
    )


def _calls_today(request: PageRequest) -> dict[int, Outline]:
    meetings = known_meetings(request)
    timing = request.site.sessions.schedule().timing
    today = (Timing.UPCOMING, str(request.today))
    return {
        number: outline
        for number, outline in meetings.items()
        if outline.host and outline.host.online
        if timing.get(number) is Timing.RUNNING
        or (timing.get(number), outline.session.starts) == today
    }
