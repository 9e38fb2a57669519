"""Finds the council's own people whom a line of "Nơi nhận" means.

Names are compared in lower case without diacritics.
"""

import re
from collections import defaultdict

from sqlalchemy import Connection, select

from hub.clock import localtime
from office.council.roster.tables import mandates
from office.kit.council.profile import current_profile
from office.kit.rights.actors import covers, people_in_units
from office.kit.rights.tables import unit
from office.kit.tabular.words import normalize_text
from office.papers.outgoing.recipients import comparable

# The people of one body, or one person alone. It has a paper once any of them has it.
Addressee = frozenset[str]
KIND_NAMES = {
    "standing": "thuong truc",
    "office": "van phong",
    "committee": "ban",
    "group": "to dai bieu",
}
MEMBERS, DELEGATE = "thanh vien ", "dai bieu"


class OwnPeople:
    """The council's bodies and delegates at one time, by the names that papers give them."""

    def __init__(self, connection: Connection, now: int) -> None:
        today = localtime(now).date()
        serving = select(mandates.c.person, mandates.c.name).where(covers(mandates, today))
        delegates = connection.execute(serving).all()
        self.delegates = {person for person, _ in delegates}
        named: dict[str, list[Addressee]] = defaultdict(list)
        kinds: dict[str, list[Addressee]] = defaultdict(list)
        for person, name in delegates:
            named[f"{DELEGATE} {normalize_text(name)}"].append(frozenset({person}))
            kinds[DELEGATE].append(frozenset({person}))
        units = select(*unit.c["id", "kind", "name"]).where(unit.c.kind.in_(KIND_NAMES))
        for id, kind, name in connection.execute(
            units.where(covers(unit, today)).order_by(unit.c.id)
        ).all():
            people = frozenset(people_in_units(connection, unit.c.id == id, now))
            named[_key(name)].append(people)
            kinds[KIND_NAMES[kind]].append(people)
        # A name that two people or bodies share means neither of them.
        self._meant = {key: found for key, found in named.items() if len(found) == 1} | kinds

    def meant_by(self, line: str) -> list[Addressee]:
        """Return the addressees that a line means, or none if it also names an outsider."""
        if whole := self._look_up(line):
            return whole
        parts = [self._look_up(part) for part in line.split(",")]
        return [addressee for part in parts for addressee in part] if all(parts) else []

    def _look_up(self, name: str) -> list[Addressee]:
        """Return the addressees that a single name means. "Thành viên …" means each member."""
        key = _key(name)
        found = self._meant.get(key.removeprefix(MEMBERS), [])
        if key.startswith(MEMBERS):
            return [frozenset({person}) for people in found for person in people]
        return found


def _key(name: str) -> str:
    """Return the key by which a name is looked up: "ban" for "Các Ban của HĐND tỉnh".

    Only this council's name is dropped; that of any other stays.
    """
    profile = current_profile()
    council_names = (
        "hdnd",
        comparable(f"HĐND {profile.level_word}"),
        comparable(profile.name) or "hdnd",
    )
    suffix = rf" (?:cua )?(?:{'|'.join(map(re.escape, council_names))})$"
    return re.sub(suffix, "", comparable(name).removeprefix("cac "))
