"""The places that a briefing covers, and the petitions raised there."""

import re
from datetime import date

from sqlalchemy import Connection, select

from hub.web.requests import PageRequest
from office.casework.petitions.meetings.inviting import invited_to
from office.casework.petitions.store import OWN
from office.casework.petitions.tables import petitions
from office.council.places.queries import gazetteer
from office.council.places.rules import toned
from office.kit.council.profile import current_profile
from office.kit.tabular.words import normalize_text
from office.oversight.ledger.thread import HEAD
from office.sessions.session.membership.queries import council_on


class Places:
    """Communes under today's names, and other places, such as villages, as they were typed."""

    def __init__(self, connection: Connection, today: date) -> None:
        self.gazetteer = gazetteer(connection)
        self.today = today
        self.names: dict[int | str, str] = {}
        self.everywhere = False

    @property
    def title(self) -> str:
        return current_profile().territory if self.everywhere else ", ".join(self.names.values())

    def add(self, commune: int | None, place: str = "") -> None:
        """Add a commune or a typed place. In a commune's council, its own name means all."""
        self.names |= self._resolve(commune, place)
        profile = current_profile()
        # A commune's own petitions name only the village.
        if profile.is_commune and toned(place) in map(
            toned, (profile.territory, profile.short_name)
        ):
            self.everywhere = True

    def petition_ids(self, connection: Connection) -> set[int]:
        """Return the ids of the petitions raised in these places.

        A merged petition is represented by the one into which it was merged.
        """
        rows = connection.execute(select(HEAD, *petitions.c["commune", "place"]).where(OWN)).all()
        inside = {
            origin
            for origin in {(commune, place) for _, commune, place in rows}
            if self.everywhere or self.names.keys() & self._resolve(*origin)
        }
        return {head for head, commune, place in rows if (commune, place) in inside}

    def are_named_in(self, text: str) -> bool:
        names = (
            self.gazetteer.by_id[key].name if isinstance(key, int) else key for key in self.names
        )
        padded = _padded(text)
        return self.everywhere or any(_padded(name) in padded for name in names)

    def _resolve(self, commune: int | None, place: str) -> dict[int | str, str]:
        """Return the titles of today's communes that a place means, by id.

        If it names no commune, return its parts by their spelling.
        """
        if commune:
            current = self.gazetteer.on(self.gazetteer.by_id[commune], self.today)
            return {current.id: current.title}
        parts = [part.strip() for part in re.split("[,;:()]| và ", place) if part.strip()]
        communes: dict[int | str, str] = {}
        for part in parts:
            if found := self.gazetteer.find(part, self.today):
                communes |= self._resolve(found.id, "")
        # Every commune has a "thôn 3", so a village counts only where no commune is named.
        return communes or {toned(part): part for part in parts}


def constituency(connection: Connection, request: PageRequest) -> Places:
    """Return where the delegate's group meets voters, or else the roster's constituency.

    The places of coming meetings are added. A commune's delegate gets the whole commune.
    """
    places = Places(connection, request.today)
    places.everywhere = current_profile().is_commune
    council = council_on(connection, request.site, request.today)
    person = council.people.get(request.session.person)
    if person and (group := council.groups.get(person.group or "")):
        name = normalize_text(group.name)
        for commune in places.gazetteer.by_id.values():
            if commune.exists(request.today) and normalize_text(commune.group_name) == name:
                places.add(commune.id)
    if person and not places.names:
        places.add(None, person.constituency or "")
    for meeting in invited_to(connection, request):
        places.add(meeting.commune, meeting.place)
    return places


def _padded(text: str) -> str:
    """Put spaces around all words, so that "thôn 1" is not found in "thôn 12"."""
    words = re.sub(r"[.,;:()]", " ", text)
    return f" {toned(words)} "
