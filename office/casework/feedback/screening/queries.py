"""What the centre reads beside a case: the reporters' words, and the bodies that may lead it."""

from collections import Counter
from collections.abc import Sequence
from datetime import date

from sqlalchemy import Connection, select

from hub.catalogue import LANGUAGES, text
from hub.errors import UserError
from hub.settings import Settings
from hub.web.requests import PageRequest
from office.casework.feedback import additions, identity, store
from office.casework.feedback.cues import EMERGENCY_NUMBERS, cues_in, warnings_in
from office.casework.feedback.previews import preview_url
from office.casework.feedback.screening.rules import title_from, without_empty
from office.casework.feedback.store import COUNTED
from office.casework.feedback.tables import TYPED, FeedbackCase, Reporter, cases, reporters
from office.casework.petitions.triage.phrases import TokenizedText
from office.council.places.queries import gazetteer
from office.kit.database.records import fetch_all
from office.kit.formats import parse_id
from office.kit.rights import Policy, actor_of, require
from office.kit.rights.tables import OUTSIDE_KINDS, Unit, unit
from office.kit.tabular.words import normalize_text
from office.text.privacy.detection import mask_everybody
from office.text.privacy.redaction import MASK
from office.text.privacy.reporters import extract_reporter_name, mask_personal_data

MOST_REPORTERS_SHOWN, PRECEDENTS = 20, 30


def get_permitted_case(
    connection: Connection, request: PageRequest, action: Policy
) -> FeedbackCase:
    """Return the case that the path names. Raise NotFound unless the policy admits the visitor."""
    return require(
        actor_of(request), action, store.get_case(connection, parse_id(request.path["id"]))
    )


def preview_of(request: PageRequest, case: FeedbackCase) -> str:
    settings = request.site.auth.settings
    return preview_url(settings, case.id, request.now) if settings.portal_url else ""


def reporters_of(connection: Connection, case_id: int) -> list[Reporter]:
    """Return as many of a case's first reporters as the centre's pages show."""
    return store.list_reporters(connection, case_id, MOST_REPORTERS_SHOWN)


def refuses_publication(senders: Sequence[Reporter]) -> bool:
    """Return whether the first reporter has refused to have their words published."""
    return any(reporter.decides and reporter.consents is False for reporter in senders)


def _name_of(connection: Connection, settings: Settings, reporter: Reporter) -> str:
    """Return a reporter's name from their contact or their words.

    It is "" if the contact was encrypted with another key, which must not break the case's pages.
    """
    try:
        contact = identity.contact_of(connection, settings, reporter)
    except UserError:
        return ""
    return contact.name or extract_reporter_name(reporter.said)


class ReporterTexts:
    """What the reporters of a case have typed, for the centre's staff alone.

    Names and numbers in the text are contacts too, so they are masked. Pass `whole` to see them,
    but only after recording a look.
    """

    def __init__(
        self, connection: Connection, request: PageRequest, case_id: int, *, whole: bool = False
    ) -> None:
        self.reporters = reporters_of(connection, case_id)
        self.refuses = refuses_publication(self.reporters)
        self.has_contact = any(identity.has_contact(reporter) for reporter in self.reporters)
        self.marked: list[tuple[str, list[tuple[str, bool]]]] = []
        self.warnings: set[str] = set()
        settings = request.site.auth.settings
        self._names = {
            reporter.id: _name_of(connection, settings, reporter) for reporter in self.reporters
        }
        self._added = additions.count_steps(connection, case_id)
        for reporter in self.reporters:
            for part, typed in self._parts(reporter):
                tokenized_text = TokenizedText(
                    typed if whole else mask_personal_data(typed, self._names[reporter.id])
                )
                marked = list(tokenized_text.marked(cues_in(tokenized_text)))
                self.marked.append((part if reporter.decides else "joined", marked))
                self.warnings |= warnings_in(typed)
                self.has_contact |= MASK in tokenized_text.text
        self.merged = store.list_merged(connection, case_id)
        if self.merged:
            self._add_merged(connection, settings)

    def _add_merged(self, connection: Connection, settings: Settings) -> None:
        """Add the words of the merged cases. They stay masked: a look is logged for one case."""
        urgent_first = sorted(self.merged, key=lambda case: not case.urgent)
        ids = [case.id for case in urgent_first[:MOST_REPORTERS_SHOWN]]
        query = select(reporters).where(reporters.c.feedback.in_(ids)).order_by(reporters.c.id)
        for reporter in fetch_all(connection, Reporter, query):
            if typed := "\n".join(filter(None, (getattr(reporter, name) for name in TYPED))):
                name = _name_of(connection, settings, reporter)
                words = TokenizedText(mask_personal_data(typed, name))
                self.marked.append(("merged", list(words.marked(cues_in(words)))))
                self.warnings |= warnings_in(typed).intersection(EMERGENCY_NUMBERS)

    def _parts(self, reporter: Reporter) -> list[tuple[str, str]]:
        """Return a reporter's texts by name, with each addition apart from the report."""
        report_text, added = additions.split_remarks(
            reporter.said, self._added if reporter.decides else 0
        )
        parts = {name: getattr(reporter, name) for name in TYPED} | {"said": report_text}
        named = (*parts.items(), *(("added", line) for line in added))
        return [(name, words) for name, words in named if words]

    def masked(self, words: str) -> str:
        """Return the first reporter's words as they are proposed to anybody outside the centre."""
        return without_empty(mask_everybody(words, next(iter(self._names.values()), "")))

    def proposed(self) -> dict[str, str]:
        """Return a title and a text for the case, made from the first reporter's masked words.

        Nothing is proposed from what may be a denunciation: one Enter would send it on.
        """
        if not self.reporters or "denunciation" in self.warnings:
            return {"title": "", "text": ""}
        first = self.reporters[0]
        report_text, _ = additions.split_remarks(
            first.said, self._added
        )  # additions are relayed on their own
        content, landmark, reply = map(self.masked, (report_text, first.landmark, first.reply))
        near = landmark and f"{text(LANGUAGES[0], 'screening.voice_landmark')}: {landmark}"
        return {
            "title": title_from(content),
            "text": "\n".join(filter(None, (content, near, reply))),
        }


class Leads:
    """The departments and communes that can lead a case today."""

    def __init__(self, connection: Connection, today: date) -> None:
        outside = select(unit).where(unit.c.kind.in_(OUTSIDE_KINDS))
        self.units = {
            body.id: body
            for body in fetch_all(connection, Unit, outside.order_by(unit.c.name_order))
            if (body.first_day or today) <= today <= (body.last_day or today)
        }
        self.places = gazetteer(connection).by_id
        self.today = today
        self._communes = [
            (normalize_text(body.name), body)
            for body in self.units.values()
            if body.kind == "commune"
        ]

    def of_commune(self, commune: int | None) -> str:
        """Return the name of a commune's own body, or "".

        An exact spelling wins, because `Tân Phú` and `Tân Phù` differ only by their marks.
        """
        place = self.places.get(commune or 0)
        ending = normalize_text(place.title) if place else "?"
        named = [body.name for key, body in self._communes if key.endswith(ending)]
        return max(named, key=lambda name: bool(place and name.endswith(place.name)), default="")

    def usual(self, connection: Connection, kind: str) -> str:
        """Return the department that led more than half of the latest cases of this kind."""
        led = select(cases.c.unit).filter_by(kind=kind).where(COUNTED)
        # `+ 0` keeps the planner on the index by day, where it stops after a few.
        led = led.where((cases.c.unit + 0).is_not(None)).order_by(cases.c.received_on.desc())
        latest = Counter(connection.scalars(led.limit(PRECEDENTS)))
        most = (self.units.get(id) for id, count in latest.items() if 2 * count > latest.total())
        return next((body.name for body in most if body and body.kind == "department"), "")
