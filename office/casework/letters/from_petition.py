"""Moves a petition that is really a citizen's letter to the register of letters.

A complaint or denunciation belongs among the letters instead, where its writer's details are
encrypted ("sealed").
"""

from collections.abc import Callable
from functools import partial
from typing import Any

from msgspec import structs
from sqlalchemy import select
from starlette.responses import Response

from hub.settings import Settings
from hub.web.requests import PageRequest
from office.casework.letters import store as letters
from office.casework.letters.earlier_petitions import close_as_moved
from office.casework.letters.forms import MoveForm
from office.casework.letters.identity import Identities, Writer, mask_writer
from office.casework.letters.rules import PROTECTED, Source, first_eligibility
from office.casework.letters.sealing import letter_entered
from office.casework.petitions import store
from office.casework.petitions.answering.tables import declined
from office.casework.petitions.likeness.lineage import family, release_merged
from office.casework.petitions.rules import Source as PetitionSource
from office.casework.petitions.tables import Petition
from office.casework.petitions.triage import queue
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.hooks import Hook, Reach
from office.kit.registry import implementations_of
from office.kit.rendering import render
from office.text.privacy.reporters import writer_in

# Called with a petition that is about to become a letter. Returns the id of its sealed writer.
PETITION_WRITER: Hook[Callable[[Change, Settings, int], int | None]] = Hook(Reach.SECRECY)


def to_letters(request: PageRequest) -> Response:
    language = request.user.language
    form = MoveForm(language, request.form or None)
    if request.form and form.accepted():
        letter = run_idempotent(request, partial(_move, request, form.data))
        return request.redirect(f"{letters.PATH}/{letter}")
    petition = queue.get_unsent_petition(request.db, request)
    merged = family(request.db, petition.id).merged
    sent = request.db.scalar(select(declined.c.body).filter_by(petition=petition.id).limit(1))
    if not request.form:  # no kind is proposed, so that a second Enter moves nothing
        writer = writer_in(petition.text) if petition.source != PetitionSource.ONLINE else Writer()
        stored = {"summary": petition.text, "name": writer.name, "address": writer.address}
        form = MoveForm(language, None, stored)
    values = {"form": form, "row": petition, "merged": merged, "sent": sent}
    values["along"] = request.form.get("along")
    return render(request, "letters/from_petition.html", **values)


def _move(request: PageRequest, data: dict[str, Any], tx: Change) -> int:
    """Register a petition as a letter, close the petition, and return the letter's id.

    The petitions that are merged into it go along only if the clerk says so.
    """
    petition, settings = (
        queue.get_unsent_petition(tx.connection, request),
        request.site.auth.settings,
    )
    identities = Identities(tx.connection, settings)
    typed = Writer(name=data["name"], address=data["address"], phone=data["phone"])
    sender = _known_sender(tx, settings, petition.id)
    if sender:
        _add_details(tx, identities, sender, typed)
    source = _source_of(petition)
    new = letters.NewLetter(
        writer=sender or typed,
        kind=data["kind"],
        summary=data["summary"],
        neutral=data["neutral"],
        received=petition.received,
        source=source,
        eligibility=first_eligibility(
            source, identities.has_name(sender) if sender else typed.name
        ),
    )
    letter = letters.receive(tx, settings, new)
    if not request.form.get("along"):
        release_merged(tx, petition.id)
    close_as_moved(tx, petition.id, letter)
    if data["kind"] not in PROTECTED:
        store.amend(tx, petition.id, text=mask_writer(typed, petition.text))
    letter_entered(tx, settings, letter)
    return letter


def _known_sender(tx: Change, settings: Settings, petition: int) -> int | None:
    hooks = implementations_of(PETITION_WRITER)
    return next(filter(None, (hook(tx, settings, petition) for hook in hooks)), None)


def _add_details(tx: Change, identities: Identities, sender: int, typed: Writer) -> None:
    """Add the typed details to a known sender. Of a protected one, fill only the empty fields.

    Correcting a protected writer needs a permit and a reason, which this form does not ask.
    """
    if identities.one(sender).protected:
        identities.complete(sender, typed)
    else:
        changes = {name: value for name, value in structs.asdict(typed).items() if value}
        identities.correct(tx, sender, changes, "")


def _source_of(petition: Petition) -> Source:
    if petition.source == PetitionSource.ONLINE:
        return Source.ONLINE
    return Source.FORWARDED if petition.meeting else Source.COUNTER
