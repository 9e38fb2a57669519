"""Who has a calendar, who reads the council's, and who keeps the weekly schedule."""

from hub.auth.posts import DELEGATION_POSTS, INSIDE, POST_HOLDERS
from hub.meeting.people import Role
from hub.web.access import InAnySession
from office.kit.rights.groups import OFFICE_ONLY
from office.kit.roles import OFFICE_AND_DESK

STAFF = OFFICE_AND_DESK | POST_HOLDERS
PARTICIPANTS = InAnySession({Role.DELEGATE, Role.BEHALF, Role.INVITEE, Role.OBSERVER})
COUNCIL_STAFF = OFFICE_AND_DESK | INSIDE
# The National Assembly delegation sees only its own entries of a week, so that it can share them.
WEEK_READERS = COUNCIL_STAFF | DELEGATION_POSTS
KEEP = OFFICE_ONLY
