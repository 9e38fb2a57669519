"""Row-level permissions outside a session.

READ = Policy(all=ORGANIZERS, unit=POST_HOLDERS)
Page("/office/tasks", READ.allowed, get=...)
may(actor_of(request), READ, row)
select(task).where(permitted(actor_of(request), READ, task))

An *actor* is a person with their roles and posts, and a *deputy* stands in for a post's holder.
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
