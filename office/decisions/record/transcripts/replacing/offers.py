"""Carries the offer to repeat a correction from the saved form to the page that follows it.

After a secretary corrects a phrase in one transcript, the page offers to correct it in the
session's other places too.
"""

from contextlib import suppress

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.decisions.record.account import Account
from office.decisions.record.transcripts.replacing.queries import MAX_OFFERS, SessionText
from office.decisions.record.transcripts.replacing.rules import Correction, parse_correction
from office.decisions.record.transcripts.speeches import speeches_of


def offers_query(
    request: PageRequest, account: Account, edits: list[tuple[str, str]]
) -> dict[str, str]:
    """Return the corrections worth repeating, as query parameters for `read_offers`.

    `edits` has the text of each edited passage, before and after.
    """
    offers = _session_text(request, account).offers(edits) if edits else []
    return {
        f"{side}{number}": phrase
        for number, offer in enumerate(offers)
        for side, phrase in offer._asdict().items()
    }


def read_offers(request: PageRequest, account: Account) -> dict[Correction, int]:
    offers, query = [], request.query
    for number in range(MAX_OFFERS):
        with suppress(KeyError, UserError):
            offers.append(parse_correction(query[f"old{number}"], query[f"new{number}"]))
    if not offers:
        return {}
    text = _session_text(request, account)
    return {offer: count for offer in offers if (count := text.count(offer))}


def _session_text(request: PageRequest, account: Account) -> SessionText:
    return SessionText(request.db, account.session, speeches_of(account))
