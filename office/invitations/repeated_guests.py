"""Keeps a typed guest from being invited to a meeting that already lists them."""

from collections.abc import Sequence

from msgspec.structs import replace

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.invitations.forms import MeetingForm
from office.invitations.operations import Occurrence, outside_guests
from office.invitations.rules import ATTENDING
from office.kit.same_person import same_name
from office.meetings.operations import plan_meeting


def without_repeated_guests(
    request: PageRequest, form: MeetingForm, occurrences: Sequence[Occurrence]
) -> tuple[list[Occurrence], list[str]]:
    """Return the meetings without such guests, and warnings about them and about namesakes."""
    typed = outside_guests(request, form)
    if not typed:
        return list(occurrences), []
    kept, warnings = [], []
    for occurrence in occurrences:
        draft = occurrence.draft
        people = plan_meeting(request.site, request.session.person, draft).people
        listed = [one for one in people if one.id not in typed and ATTENDING & set(one.roles)]
        repeated = set()
        for key, guest in typed.items():
            if any(guest.is_same(one.name, one.title) for one in listed):
                repeated.add(key)
                warnings.append(("invitations.guest_listed", guest.name))
            elif any(same_name(guest.name, one.name) for one in listed):
                warnings.append(("invitations.guest_namesake", guest.name))
        guests = tuple(guest for guest in draft.guests if guest.person not in repeated)
        kept.append(occurrence._replace(draft=replace(draft, guests=guests)))
    return kept, [text(request.user.language, key, name=name) for key, name in warnings]
