"""The office keeps the registers; those who lead the council or its office read all of them."""

from hub.meeting.people import Role
from office.kit.rights import Policy, PostRole
from office.kit.roles import ORGANIZERS

KEEP = Policy(all=ORGANIZERS)
OVERSEE = Policy(all=frozenset({*ORGANIZERS, Role.PRESIDING, Role.PRESIDIUM, PostRole.OFFICE_HEAD}))
