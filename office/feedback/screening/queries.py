"""What the centre reads beside a case: the reporters' words, its like, and who may lead it."""

from __future__ import annotations

from collections import Counter
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.catalogue import LANGUAGES, text
from hub.errors import UserError
from office.feedback import additions, identity, store
from office.feedback.cues import cues_in, warnings_in
from office.feedback.previews import preview_url
from office.feedback.screening.rules import title_from, without_empty
from office.feedback.store import COUNTED
from office.feedback.tables import TYPED, cases, reporters, steps
from office.kit.formats import parse_id
from office.kit.rights import actor_of, require
from office.kit.rights.tables import OUTSIDE_KINDS, unit
from office.kit.tables.words import normalize_text
from office.petitions.triage.phrases import TokenizedText
from office.places.queries import gazetteer
from office.privacy.detection import mask_everybody
from office.privacy.redaction import MASK
from office.privacy.reporters import extract_reporter_name, mask_personal_data

if TYPE_CHECKING:
    from collections.abc import Sequence
    from datetime import date

    from sqlalchemy import Connection, Row, RowMapping

    from hub.settings import Settings
    from hub.web.requests import PageRequest
    from office.kit.rights import Policy

MOST_VOICES, PRECEDENTS = 20, 30


def get_case(connection: Connection, request: PageRequest, action: Policy) -> RowMapping:
    """Return the case of the address, if the visitor may do this to it."""
    return require(actor_of(request), action, store.read(connection, parse_id(request.path["id"])))


def preview_of(request: PageRequest, case: RowMapping) -> str:
    """There is no preview without a portal."""
    settings = request.site.auth.settings
    return preview_url(settings, case["id"], request.now) if settings.portal_url else ""


def steps_of(connection: Connection, case: int) -> Sequence[Row[Any]]:
    return connection.execute(select(steps).filter_by(feedback=case).order_by(steps.c.id)).all()


def reporters_of(connection: Connection, case: int) -> Sequence[Row[Any]]:
    query = select(reporters).filter_by(feedback=case).order_by(reporters.c.id)
    return connection.execute(query.limit(MOST_VOICES)).all()


def refuses(rows: Sequence[Row[Any]]) -> bool:
    return any(row.decides and row.consents is False for row in rows)


def _name_of(connection: Connection, settings: Settings, reporter: Row[Any]) -> str:
    """A contact that was sealed with another key must not close the case's pages."""
    try:
        contact = identity.contact_of(connection, settings, reporter._mapping)
    except UserError:
        return ""
    return contact.name or extract_reporter_name(reporter.said)


class Voices:
    """What the reporters of a case have typed, for the centre's staff alone.

    A name or number in the words is a contact too, so it is shown only `whole`, after a look.
    """

    def __init__(
        self, connection: Connection, request: PageRequest, case: int, *, whole: bool = False
    ) -> None:
        self.rows = reporters_of(connection, case)
        self.refuses = refuses(self.rows)
        self.has_contact = any(identity.has_contact(row._mapping) for row in self.rows)
        self.marked: list[tuple[str, list[tuple[str, bool]]]] = []
        self.warnings: set[str] = set()
        settings = request.site.auth.settings
        self._names = {row.id: _name_of(connection, settings, row) for row in self.rows}
        self._added = additions.count(connection, case)
        for row in self.rows:
            for part, typed in self._parts(row):
                tokenized_text = TokenizedText(
                    typed if whole else mask_personal_data(typed, self._names[row.id])
                )
                marked = list(tokenized_text.marked(cues_in(tokenized_text)))
                self.marked.append((part if row.decides else "joined", marked))
                self.warnings |= warnings_in(typed)
                self.has_contact |= MASK in tokenized_text.text

    def _parts(self, row: Row[Any]) -> list[tuple[str, str]]:
        """Return a reporter's texts by name, with each addition apart from the report."""
        said, added = additions.split(row.said, self._added if row.decides else 0)
        parts = {name: row._mapping[name] for name in TYPED} | {"said": said}
        return [it for it in (*parts.items(), *(("added", line) for line in added)) if it[1]]

    def masked(self, words: str) -> str:
        """Return the first reporter's words as they are proposed to anybody outside the centre."""
        return without_empty(mask_everybody(words, next(iter(self._names.values()), "")))

    def proposed(self) -> dict[str, str]:
        """Nothing is proposed from what may be a denunciation: one Enter would send it on."""
        if not self.rows or "denunciation" in self.warnings:
            return {"title": "", "text": ""}
        first = self.rows[0]
        said, _ = additions.split(first.said, self._added)  # additions are relayed on their own
        content, landmark, reply = map(self.masked, (said, first.landmark, first.reply))
        near = landmark and f"{text(LANGUAGES[0], 'screening.voice_landmark')}: {landmark}"
        return {
            "title": title_from(content),
            "text": "\n".join(filter(None, (content, near, reply))),
        }


class Leads:
    """The departments and communes of today."""

    def __init__(self, connection: Connection, today: date) -> None:
        outside = select(unit).where(unit.c.kind.in_(OUTSIDE_KINDS))
        self.units = {
            row.id: row
            for row in connection.execute(outside.order_by(unit.c.name_order))
            if (row.first_day or today) <= today <= (row.last_day or today)
        }
        self.places = gazetteer(connection).by_id
        self.today = today
        self._communes = [
            (normalize_text(row.name), row) for row in self.units.values() if row.kind == "commune"
        ]

    def of_commune(self, commune: int | None) -> str:
        """Return the commune's own body. `Tân Phú` and `Tân Phù` differ by their marks alone."""
        place = self.places.get(commune or 0)
        ending = normalize_text(place.title) if place else "?"
        named = [row.name for key, row in self._communes if key.endswith(ending)]
        return str(
            max(named, key=lambda entry: bool(place and entry.endswith(place.name)), default="")
        )

    def usual(self, connection: Connection, kind: str) -> str:
        """Return the department that led more than half of the latest cases of this kind."""
        led = select(cases.c.unit).filter_by(kind=kind).where(COUNTED)
        # `+ 0` keeps the planner on the index by day, where it stops after a few.
        led = led.where((cases.c.unit + 0).is_not(None)).order_by(cases.c.received_on.desc())
        latest = Counter(connection.scalars(led.limit(PRECEDENTS)))
        most = (self.units.get(id) for id, count in latest.items() if 2 * count > latest.total())
        return next((str(row.name) for row in most if row and row.kind == "department"), "")
