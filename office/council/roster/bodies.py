"""The bodies that a council of each level usually has, and who probably heads them."""

import re
from datetime import date
from typing import NamedTuple

from sqlalchemy import Connection, select

from hub.clock import localtime
from office.council.roster.operations import get_or_create_unit
from office.council.roster.queries import bodies_on, delegates_on
from office.council.roster.rules import STANDING_COMMITTEE, committee_key
from office.council.roster.titles import clauses_of
from office.kit.changes import Change
from office.kit.council.profile import CouncilLevel, Profile, current_profile
from office.kit.database.records import fetch_all
from office.kit.derived_columns import derived_values
from office.kit.rights.tables import HeldPost, post, unit
from office.kit.tabular.words import normalize_text

OWN_KINDS = ("standing", "committee", "office", "peoples_committee", "delegation", "group")
DEFAULT_KINDS = ("peoples_committee", "office")  # no list of delegates creates these
# By the kind of body: its head's title, and how lists write it before the council's territory.
_HEADS = {
    "peoples_committee": ("Chủ tịch", r"(?:chu tich|ct) (?:ubnd|uy ban nhan dan)"),
    "office": (
        "Chánh Văn phòng",
        r"chanh (?:van phong|vp)(?: doan (?:dbqh|dai bieu quoc hoi)(?: va)?)?"
        r"(?: hdnd(?:(?: va)? (?:ubnd|uy ban nhan dan))?|$)",
    ),
}


class UsualBody(NamedTuple):
    """A body that a council of this level usually has. `ticked` proposes to add it."""

    kind: str
    name: str
    ticked: bool = True


class ProposedHead(NamedTuple):
    unit: int
    body: str
    person: str
    name: str
    title: str
    replaces: tuple[str, ...] = ()  # the others who hold the post


def usual_bodies(profile: Profile) -> list[UsualBody]:
    bodies = [
        UsualBody("standing", STANDING_COMMITTEE),
        UsualBody("peoples_committee", f"UBND {profile.territory or profile.level_word}"),
        UsualBody("committee", "Ban Kinh tế - Ngân sách"),
        UsualBody("committee", "Ban Văn hóa - Xã hội"),
    ]
    if profile.is_commune:
        return [*bodies, UsualBody("office", "Văn phòng HĐND và UBND")]
    return [
        *bodies,
        UsualBody("committee", "Ban Pháp chế"),
        UsualBody("committee", "Ban Đô thị", ticked=profile.level is CouncilLevel.CITY),
        UsualBody("committee", "Ban Dân tộc", ticked=False),
        UsualBody("office", "Văn phòng Đoàn ĐBQH và HĐND"),
        UsualBody("delegation", "Đoàn ĐBQH"),
    ]


def missing_bodies(connection: Connection, profile: Profile, day: date) -> list[UsualBody]:
    def key(kind: str, name: str) -> str:
        return committee_key(name) if kind == "committee" else kind

    existing = {key(row.kind, row.name) for row in bodies_on(connection, day, *OWN_KINDS)}
    return [body for body in usual_bodies(profile) if key(body.kind, body.name) not in existing]


def add_default_bodies(tx: Change, old: Profile, new: Profile) -> None:
    """Add the People's Committee and the Office. Their usual names follow a corrected profile."""
    today = localtime(tx.now).date()
    names = {body.kind: body.name for body in usual_bodies(new)}
    for body in (body for body in usual_bodies(old) if body.kind in DEFAULT_KINDS):
        existing = bodies_on(tx.connection, today, body.kind)
        if not existing:
            get_or_create_unit(tx, body.kind, names[body.kind], today)
        elif existing[0].name == body.name != names[body.kind]:
            renamed = existing[0].as_dict() | {"name": names[body.kind]}
            tx.update(unit, existing[0].id, name=renamed["name"], **derived_values(unit, renamed))


def proposed_heads(connection: Connection, day: date) -> list[ProposedHead]:
    """Return the delegates whose title says that they head one of these bodies, if none does."""
    # A head whose post has ended may still have the title.
    query = select(post).join(unit).where(unit.c.kind.in_(DEFAULT_KINDS))
    posts = fetch_all(connection, HeldPost, query)
    former = {(row.unit, row.person) for row in posts}
    led = {row.unit for row in posts if row.rank == "head" and day <= (row.last_day or day)}
    bodies = sorted(bodies_on(connection, day, *DEFAULT_KINDS), key=lambda row: -row.id)
    oldest = {row.kind: row for row in bodies}  # later ones of the kind "office" are its divisions
    return [
        ProposedHead(row.id, row.name, delegate.person, delegate.name, _HEADS[row.kind][0])
        for row in oldest.values()
        if row.id not in led
        for delegate in delegates_on(connection, day).values()
        if (row.id, delegate.person) not in former
        and names_head(delegate.title, row.kind, current_profile())
    ]


def disputed_heads(connection: Connection, day: date) -> list[ProposedHead]:
    """Return the delegates whose title says that they head a body, while another has that post."""
    query = select(post).join(unit).where(unit.c.kind.in_(DEFAULT_KINDS), post.c.rank == "head")
    posts = fetch_all(connection, HeldPost, query)
    delegates = delegates_on(connection, day).values() if posts else ()
    disputed = []
    for body in bodies_on(connection, day, *DEFAULT_KINDS) if delegates else ():
        title = _HEADS[body.kind][0]
        head_posts = [
            held for held in posts if held.unit == body.id and is_head_title(held.title, body.kind)
        ]
        holders = [held.person for held in head_posts if day <= (held.last_day or day)]
        # Former heads may still have the title.
        former = {held.person for held in head_posts}.difference(holders)
        for delegate in delegates:
            others = tuple(person for person in holders if person != delegate.person)
            is_named = others and names_head(delegate.title, body.kind, current_profile())
            if is_named and delegate.person not in former:
                head = ProposedHead(body.id, body.name, delegate.person, delegate.name, title)
                disputed.append(head._replace(replaces=others))
    return disputed


def is_head_title(title: str, kind: str) -> bool:
    words = normalize_text(title).removeprefix("quyen ")
    return words.startswith(normalize_text(_HEADS[kind][0]))


def names_head(title: str, kind: str, profile: Profile) -> bool:
    """Return whether a title names the head of this council's body, and not a commune's."""
    territory = f" {normalize_text(profile.territory or profile.level_word)} "
    clauses = clauses_of(re.sub(r"(?i) [-–] (?=ch|quyền|ct)", ", ", title))
    matches = (re.match(rf"(?:quyen )?{_HEADS[kind][1]}(.*)", clause) for clause in clauses)
    places = (f"{match[1]} ".replace(" tp ", " thanh pho ") for match in matches if match)
    return any(territory.startswith(place) for place in places)
