"""The types of the `calendar` hook, by which a feature package adds events to the calendar."""

from collections.abc import Mapping
from datetime import date
from enum import IntEnum

from msgspec import Struct

from hub.meeting.people import Role
from hub.web.users import Site
from office.kit.rights.rules import Actor


class Audience(IntEnum):
    """Who sees an entry besides those who may read its source. The values are stored."""

    PRIVATE = 0
    COUNCIL = 1  # all delegates and the Office
    PORTAL = 2  # everybody, once its week is published


class CalendarQuery(Struct, frozen=True, kw_only=True):
    """The days wanted, both included, and the user who asks. By default there is no user."""

    site: Site
    first: date
    last: date
    language: str
    actor: Actor = Actor("")
    roles: Mapping[int, frozenset[Role]] = {}  # by session


class CalendarEntry(Struct, frozen=True, kw_only=True):
    """An event for the calendar.

    A hook yields every event, and says in `mine`, `readable` and `shareable` what the asking user
    (the actor) may do with it. The calendar then hides what they may not see.
    """

    key: str  # unique and lasting, such as `visit-12`
    title: str
    starts: str  # an ISO date or datetime in local time
    ends: str = ""
    place: str = ""
    chair: str = ""
    attendees: str = ""
    usual_attendees: str = ""  # if `attendees` names only those of them who are on a list
    note: str = ""  # never published
    bodies: tuple[str, ...] = ()  # names to filter by
    cancelled: bool = False
    tentative: bool = False
    uid: str = ""  # that of its invitation, if it has a stored one
    event: str = ""  # otherwise its key for `CalendarIds`, if this is not `key`
    sequence: int = 0
    path: str = ""  # its page in the office
    own_path: str = ""  # a participant's page, which a card and PIN open
    audience: Audience = Audience.PRIVATE  # until somebody chooses another
    mine: bool = False  # the actor takes part
    readable: bool = False  # the actor may know of it anyway
    shareable: bool = False  # the actor may choose its audience
    choice: int = 0  # set by the calendar: the id of the last choice of audience
