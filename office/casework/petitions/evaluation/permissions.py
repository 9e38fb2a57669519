"""Who judges an answer and who speaks for a place: never the body that gave the answer."""

from sqlalchemy import ColumnElement

from office.casework.petitions.evaluation.tables import voices
from office.casework.petitions.permissions import EVALUATE, READ
from office.casework.petitions.tables import Petition, petitions
from office.kit.rights import Actor, Policy, PostRole, permitted
from office.kit.rights.groups import GROUPS, OFFICE
from office.kit.rights.rules import Roles

COMMUNES: Roles = frozenset({PostRole.COMMUNE_HEAD, PostRole.COMMUNE_MEMBER})
SPEAK = (
    Policy(unit=COMMUNES, unit_column="commune_unit"),
    Policy(unit=GROUPS, unit_column="group_unit"),
)
ASKED = OFFICE | COMMUNES | GROUPS
LISTEN = READ.allowed | COMMUNES


def is_own(actor: Actor, petition: Petition) -> bool:
    return any(post.unit == petition.unit for post in actor.posts)


def of_others(actor: Actor) -> ColumnElement[bool]:
    return petitions.c.unit.is_(None) | petitions.c.unit.not_in([post.unit for post in actor.posts])


def judged_by(actor: Actor) -> ColumnElement[bool]:
    return permitted(actor, EVALUATE, petitions) & of_others(actor)


def represented_by(actor: Actor) -> ColumnElement[bool]:
    commune, group = (permitted(actor, policy, voices) for policy in SPEAK)
    return (commune | group) & of_others(actor)
