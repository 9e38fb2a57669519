"""Rights outside a session: may this person do this to this thing?

READ = Policy(all=SET_UP, unit=POST_HOLDERS)
Page("/office/tasks", READ.allowed, get=...)
may(actor_of(ask), READ, row)
select(task).where(permitted(actor_of(ask), READ, task))
"""

from hub.auth.posts import HEADS, INSIDE, OUTSIDE, POST_HOLDERS, PostRole
from office.kit.rights.actors import actor, actor_of
from office.kit.rights.rules import Actor, Policy, may, require
from office.kit.rights.sql import permitted

__all__ = [
    "HEADS",
    "INSIDE",
    "OUTSIDE",
    "POST_HOLDERS",
    "Actor",
    "Policy",
    "PostRole",
    "actor",
    "actor_of",
    "may",
    "permitted",
    "require",
]
