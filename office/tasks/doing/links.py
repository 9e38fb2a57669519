"""Links on which a body without an account works on one task, as long as it has a part in it.

A link is a secret web address that opens the work without signing in. A link belongs to a body, or
to one person; a personal one works only while its address is that person's mailbox.
"""

from msgspec import structs
from sqlalchemy import exists

from office.assignments.links import Links
from office.kit.link_keys import LinkKeys
from office.kit.notices.mail import RECEIVES_MAIL
from office.kit.notices.tables import mailbox
from office.kit.rights.bodies import Body
from office.tasks.doing.tables import keys, links
from office.tasks.tables import Task

_IS_BODYS = links.c.person == ""
_IS_AT_OWN_ADDRESS = exists().where(
    mailbox.c.person == links.c.person, mailbox.c.address == links.c.address, RECEIVES_MAIL
)
LINKS = Links(
    kind="task",
    subject=links.c.task,
    keys=LinkKeys(keys, "/task"),
    valid=_IS_BODYS | _IS_AT_OWN_ADDRESS,
    gets_news=_IS_BODYS,  # a personal link is mailed its person's notices instead
)


def as_helper(task: Task, helper: Body) -> Task:
    """Return the task with a co-operating body in the lead's place, for its links and notices."""
    return structs.replace(task, body=helper.body, unit=helper.unit, person="")
