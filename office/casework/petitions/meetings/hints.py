"""Hints for a typed line: who probably answers it, and whether it was raised before."""

import re
from textwrap import shorten
from typing import Any

from msgspec import Struct
from sqlalchemy import Connection

from hub import catalogue
from hub.web.requests import PageRequest
from office.casework.petitions.likeness.suggestions import suggest
from office.casework.petitions.personal_data import unchecked
from office.casework.petitions.rules import has_number
from office.casework.petitions.tables import VoterMeeting
from office.casework.petitions.triage import cues
from office.casework.petitions.triage.phrases import TokenizedText
from office.casework.petitions.triage.suggestions import Guesser
from office.kit.search.sources import joined
from office.kit.tabular.names import is_person
from office.kit.text import gist

QUOTED = 110
_SPEAKER = re.compile(
    r"(?i)\b(?:tôi (?:tên là|tên|là)|cử tri|^ông|^bà) (?:ông |bà )?(?=(\w+ \w+ \w+))"
)


class Twin(Struct, frozen=True):
    id: int
    code: str
    quote: str
    about: str


class Hints:
    """Guesses the body and field for the texts of one meeting. Only triage decides them."""

    def __init__(self, connection: Connection, meeting: VoterMeeting) -> None:
        self._guesser = Guesser(connection)
        self._place = {"commune": meeting.commune, "place": meeting.place, "district": ""}

    def guess(self, text: str, without: int) -> dict[str, Any]:
        guess = self._guesser.guess(text, self._place, without=without)
        return {"body": guess.body, "field": guess.field}


def twin_of(
    request: PageRequest, text: str, meeting: VoterMeeting, without: int = 0
) -> Twin | None:
    settings, language = request.site.auth.settings, request.user.language
    suggestions = suggest(
        request.db, settings, text, meeting.commune, meeting.place, without=[without]
    )
    if not (found := next((suggestion for suggestion in suggestions if suggestion.likely), None)):
        return None
    petition, answer = found.row, found.answer and gist(found.answer.text or found.answer.notation)
    about = joined(
        petition.place,
        f"{petition.received:%d/%m/%Y}",
        found.reason.format(language),
        f"{catalogue.text(language, 'likeness.earlier_answer')}: “{answer}”" if answer else "",
    )
    return Twin(petition.id, petition.code, shorten(petition.text, QUOTED, placeholder="…"), about)


def caution_of(text: str) -> str:
    """Return the catalogue key of a warning about a text, or "" if it needs none.

    It warns of a denunciation, a person's name, or a telephone or identity number. None of these
    should appear in a list or in the minutes.
    """
    if any(
        phrase_match.meaning == "denunciation"
        for phrase_match in TokenizedText(text).find(cues.LETTER)
    ):
        return "meetings.caution_denunciation"
    named = any(entry.istitle() and is_person(entry) for entry in _SPEAKER.findall(text))
    return "meetings.caution_personal" if named or has_number(text) or unchecked([text]) else ""
