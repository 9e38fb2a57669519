"""Where a delegate's own pages are, and who opens them."""

from hub.meeting.people import Role

MY = "/my"
DELEGATES = frozenset({Role.DELEGATE})
