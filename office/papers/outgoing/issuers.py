"""The bodies that issue papers, each with its letterhead, number series, signer and seal.

An issuer's key is its kind, such as `council` or `office`, or for a committee or group also its
unit's id: `committee:3`.
"""

from collections.abc import Mapping
from datetime import date

from msgspec import Struct
from sqlalchemy import Connection

from hub.catalogue import LANGUAGES, text
from hub.meeting.state.host_state import Body
from office.kit.rights.tables import Unit
from office.kit.subjects import Subject
from office.kit.tabular.words import normalize_text
from office.papers.outgoing.series import COUNCIL, DELEGATION, OFFICE, issuing_units, series_of
from office.text.official.document import Signer
from office.text.official.texts import place_of, territory_of

OWN_SEAL = (OFFICE, DELEGATION)  # all other bodies use the council's


class Issuer(Struct, frozen=True):
    """An issuing body. `key` names its series, and `council` is the council's full name."""

    key: str
    name: str
    council: str

    @property
    def kind(self) -> str:
        return Subject.parse(self.key).kind

    @property
    def letterhead(self) -> str:
        """The body's name as `Official.council` takes it.

        A body of the council is named on a second line, below the council.
        """
        territory = territory_of(self.council)
        if self.key == COUNCIL:
            return self.council
        if self.key == DELEGATION:
            return f"Đoàn đại biểu Quốc hội {territory}".strip()
        if self.key == OFFICE:
            named = normalize_text(self.name).endswith(normalize_text(territory))
            return self.name if named else f"{self.name} {territory}"
        return f"HĐND {territory}\n{self.name}" if territory else self.name

    @property
    def place(self) -> str:
        """The place name that stands before a paper's date."""
        return place_of(self.council)

    def series(self, type: str) -> str:
        return series_of(self.key, type)

    def signer(self, name: str, person: str = "", *, deputy: bool = False) -> Signer:
        """Return the body's head as signer, or a deputy who signs for the head."""
        head = _vietnamese(f"outgoing.head_{self.kind}")
        lines = [f"KT. {head}", f"PHÓ {head}"] if deputy else [head]
        if self.key != OFFICE:  # its head signs in their own name
            body = self.name if ":" in self.key else _vietnamese(f"outgoing.body_{self.kind}")
            lines.insert(0, f"TM. {body.upper()}")
        return Signer("chair", "\n".join(lines), name, person)


def issuer_of(body: Body | None, council: str) -> Issuer:
    """Return the issuer of a meeting's papers. Without a body, that is the council."""
    if body is None:
        return Issuer(COUNCIL, council, council)
    if body.kind == "team":
        return Issuer("team", _vietnamese("outgoing.body_team"), council)
    key = body.key if body.kind in ("committee", "group") else body.kind.value
    return Issuer(key, body.name, council)


def get_issuer(connection: Connection, key: str, council: str) -> Issuer:
    return Issuer(key, issuer_name(connection, key, LANGUAGES[0]), council)


def issuer_name(connection: Connection, key: str, language: str) -> str:
    return name_among(issuing_units(connection), key, language)


def name_among(units: Mapping[str, Unit], key: str, language: str) -> str:
    """Return an issuing body's name: that of its unit, or else the usual one for its kind."""
    unit = units.get(key)
    return unit.name if unit else text(language, f"outgoing.body_{Subject.parse(key).kind}")


def issuer_names(connection: Connection, language: str, day: date) -> dict[str, str]:
    """Return the bodies that a form offers: those that have not ended before this year."""
    names = {key: text(language, f"outgoing.body_{key}") for key in (COUNCIL, OFFICE)}
    for key, unit in issuing_units(connection).items():
        if unit.last_day is None or unit.last_day.year >= day.year:
            names.setdefault(key, unit.name)
    return names | {"team": text(language, "outgoing.body_team")}


def seal_of(key: str) -> str:
    return key if key in OWN_SEAL else COUNCIL


def _vietnamese(key: str) -> str:
    return text(LANGUAGES[0], key)
