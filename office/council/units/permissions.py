"""Who sees units and who changes them. A post gives rights, so only administrators give one."""

from msgspec.structs import replace

from hub.web.requests import PageRequest
from office.kit.rights import HEADS, POST_HOLDERS, Actor, Policy, actor_of
from office.kit.roles import ADMINISTRATOR, ORGANIZERS

SEE_UNIT = Policy(all=ORGANIZERS, unit=POST_HOLDERS, unit_column="id")
KEEP = Policy(all=ADMINISTRATOR)
NAME_DEPUTY = Policy(all=ADMINISTRATOR, unit=HEADS, mine=POST_HOLDERS, owner_column="person")


def in_own_right(request: PageRequest) -> Actor:
    """Return the user without the posts that they stand in for, since a deputy names no deputy."""
    actor = actor_of(request)
    return replace(actor, posts=tuple(post for post in actor.posts if post.holder == actor.person))
