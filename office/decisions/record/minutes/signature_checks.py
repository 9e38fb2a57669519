"""Tells the signers of minutes where manual edits make them differ from the journal."""

from collections.abc import Iterator
from textwrap import shorten
from urllib.parse import quote

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.decisions.record.minutes.access import OPEN
from office.decisions.record.minutes.queries import has_edition, load_history, submitted_entries
from office.decisions.record.minutes.rules import Entry
from office.papers.outgoing.hooks import SigningNote
from office.papers.outgoing.operations import UNISSUED
from office.papers.paperwork.facts import RecordBlock, Rule
from office.papers.paperwork.rewording import Severity, gives_work, judge, kinds_named
from office.papers.paperwork.store import get_edition
from office.papers.paperwork.vote_claims import states_a_count
from office.text.official.document import Paragraph

QUOTED = 200  # letters of a paragraph


def signing_notes(request: PageRequest, paper: int) -> Iterator[SigningNote]:
    """Yield a note for each edit that may change a fact, and one that counts the others."""
    edition = get_edition(request.db, paper)
    if not (edition and edition.session and edition.subject.startswith("minutes:")):
        return
    if edition.state not in UNISSUED or not request.user.roles_in(edition.session):
        return
    if not has_edition(request.db, paper):
        return
    papers = load_history(request.db, edition.session).papers
    if any(other.id == paper and other.withheld for other in papers):
        return
    edited = [entry for entry in submitted_entries(request.db, paper) if entry.pending]
    language, path = request.user.language, OPEN.format(session=edition.session)
    label = text(language, "paperwork.compare")
    weighty = [entry for entry in edited if entry.is_uncompared or _may_change_a_fact(entry)]
    for entry in weighty:
        was, now = (
            shorten(words, QUOTED, placeholder="…")
            for words in (entry.source, entry.paragraph.text)
        )
        key = "sign_changed" if was and now else "sign_added" if now else "sign_removed"
        reason = entry.hand.reason if entry.hand else ""
        note = text(language, f"minutes.{key}", was=was, now=now, reason=reason)
        if entry.is_uncompared:
            note += " " + text(language, "minutes.warning_uncompared")
        yield SigningNote(note, f"{path}?line={quote(entry.paragraph.key, safe='')}", label)
    if count := len(edited) - len(weighty):
        yield SigningNote(text(language, "paperwork.sign_reworded", count=count), path, label)


def _may_change_a_fact(entry: Entry) -> bool:
    """Return whether an edit is more than a change of wording."""
    words = entry.paragraph.text
    if not entry.source:
        return states_a_count(words) or gives_work(words) or bool(kinds_named(words))
    recorded = RecordBlock(Paragraph(entry.source), Rule.RECORD)
    return judge([recorded], words, ()) > Severity.WORDING
