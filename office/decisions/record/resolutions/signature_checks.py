"""Checks a submitted resolution against the journal just before it is signed or numbered."""

from collections.abc import Iterator
from textwrap import shorten

from msgspec import convert
from sqlalchemy import Engine, select

from db import journal
from hub.catalogue import text
from hub.errors import UserError
from hub.settings import Settings
from hub.web.requests import PageRequest
from office.decisions.record.loader import whole_account_since
from office.decisions.record.resolutions.resolution import find_voted_resolution
from office.decisions.record.resolutions.store import ResolutionWithText, list_resolutions, path_of
from office.decisions.record.resolutions.sync import DECIDING
from office.decisions.record.resolutions.tables import resolutions
from office.decisions.record.resolutions.text.final_text import Edit, net_changes
from office.decisions.record.resolutions.voted_draft import is_supplied, voted_draft
from office.kit.database.live import read_live
from office.papers.outgoing.hooks import SigningNote
from office.papers.outgoing.operations import UNISSUED, State
from office.papers.paperwork.figures import changed_figures
from office.papers.paperwork.signers import is_council_chair
from office.sessions.documents.compare.rules import matched_stretches
from office.text.official.document import Signer

MOST_QUOTED = 10  # changes; the page of differences has all
CONTEXT = 3  # words before a change


def check_signing(office: Engine, settings: Settings, paper: int) -> None:
    """Refuse to sign or issue a resolution with changed votes or unconfirmed points.

    The job that returns such a paper runs seconds later, and not at all without a worker.
    """
    with office.connect() as connection:
        rows = list_resolutions(connection, resolutions.c.paper == paper)
    for row in (entry for entry in rows if entry.state in UNISSUED):
        last = _last_decision(settings, row.session)
        account = whole_account_since(settings, office, row.session, last)
        with office.connect() as connection:
            resolution = find_voted_resolution(connection, account, row.item)
        if resolution and resolution.decided.lost_ground:
            raise UserError("resolutions.groundless")
        if resolution is None or resolution.stage == "overtaken":
            raise UserError("resolutions.cannot_sign")
        # An earlier release may have submitted it so. With its number it can't be returned.
        if row.state != State.NUMBERED and any(point.open for point in resolution.checks):
            raise UserError("resolutions.unconfirmed")


def signing_notes(request: PageRequest, paper: int) -> Iterator[SigningNote]:
    """Yield notes for the signer: an unusual certifier, and what the office changed in the text."""
    rows = list_resolutions(request.db, resolutions.c.paper == paper)
    for row in rows:
        if row.state not in UNISSUED or not row.locked:
            continue
        signers = convert(row.locked["signers"], list[Signer])
        if not row.closed and not all(map(is_council_chair, signers)):
            yield SigningNote(
                text(request.user.language, "resolutions.other_signer"),
                f"{path_of(row.session, row.item)}#details",
                text(request.user.language, "resolutions.details"),
            )
        signs = any(signer.person == request.session.person for signer in signers)
        if signs or not row.closed:  # a reason or a figure may reveal a closed sitting
            path = f"{path_of(row.session, row.item)}/difference"
            label = text(request.user.language, "resolutions.difference")
            for note in _changes_by_office(row, request.user.language):
                yield SigningNote(note, path, label)


def _changes_by_office(row: ResolutionWithText, language: str) -> Iterator[str]:
    """Yield a sentence on a supplied text, on the edits by hand, and on the figures they change."""
    if row.chosen and is_supplied(row):
        key = (
            "resolutions.sign_replaced"
            if voted_draft(row).fragments
            else "resolutions.sign_supplied"
        )
        yield text(language, key, reason=row.chosen["reason"])
    if changes := net_changes(convert(row.edits or [], list[Edit])):
        note = text(language, "resolutions.sign_edited", count=len(changes))
        if count := sum(bool(changed_figures(was, now)) for was, now in changes):
            note += " " + text(language, "resolutions.sign_figures", count=count)
        yield note
    for was, now in changes[:MOST_QUOTED]:
        if note := describe_change(language, was, now):
            yield note


def describe_change(language: str, was: str, now: str) -> str:
    """Return a sentence for each run of words that an edit replaced, inserted or removed."""
    stretches = matched_stretches(was.replace("./.", "."), now.replace("./.", "."))
    sentences, before = [], ""
    for old, new, differs in stretches:
        if differs and (old.strip() or new.strip()):
            key, near = "change", " ".join(before.split()[-CONTEXT:])
            if old.strip() and new.strip():
                old, new = f"{near} {old}", f"{near} {new}"
            else:
                key = ("inserted" if new.strip() else "removed") + ("_after" if near else "")
            old, new = (shorten(words, 200, placeholder="…") for words in (old, new))
            sentences.append(text(language, f"resolutions.sign_{key}", was=old, now=new, near=near))
        before = "" if differs else before + new
    more = " …" if sentences[MOST_QUOTED:] else ""
    return " ".join(sentences[:MOST_QUOTED]) + more


def _last_decision(settings: Settings, session: int) -> str:
    """Return the digest of the session's last event that declared or undid a result."""
    event = journal.event.c
    digests = select(event.digest).where(event.meeting == session, event.name.in_(DECIDING))
    with read_live(settings) as connection:
        digest = connection.scalar(digests.order_by(event.number.desc()).limit(1))
    return bytes(digest or b"").hex()
