"""Who sees units and who changes them. A post gives rights, so only administrators give one."""

from msgspec.structs import replace

from hub.web.asking import Ask
from office.kit.rights import HEADS, POST_HOLDERS, Actor, Policy, actor_of
from office.kit.roles import ADMINISTRATOR, SET_UP

SEE_UNIT = Policy(all=SET_UP, unit=POST_HOLDERS, unit_column="id")
KEEP = Policy(all=ADMINISTRATOR)
NAME_DEPUTY = Policy(all=ADMINISTRATOR, unit=HEADS, mine=POST_HOLDERS, owner_column="person")


def in_own_right(ask: Ask) -> Actor:
    """Return the visitor without the posts they stand in for: a deputy names no deputy."""
    actor = actor_of(ask)
    return replace(actor, posts=tuple(it for it in actor.posts if it.holder == actor.person))
