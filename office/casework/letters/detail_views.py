"""A letter's own page: its writer, what it says, what was done and what may be done next."""

from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.auth import accounts
from hub.clock import localtime
from hub.web.requests import PageRequest
from office.casework.letters import labels, papers, store
from office.casework.letters.forms import placeholder
from office.casework.letters.identity import Identities, Writer
from office.casework.letters.permissions import KEEP, READ, has_permit
from office.casework.letters.rules import (
    TO_WRITER,
    Act,
    State,
    awaits_signature,
    is_suspended,
    open_steps,
    suggest_next_action,
)
from office.casework.letters.scans import scans_of
from office.casework.letters.tables import Letter, letters, looks, steps
from office.council.deadlines.calculator import describe_deadline
from office.kit.acts import get_action_summary
from office.kit.changes import Revision
from office.kit.council.workspace_sql import in_workspace
from office.kit.database.records import fetch_all
from office.kit.hooks import Slot
from office.kit.register.history import IMPORTED, format_history
from office.kit.registry import load_sections
from office.kit.rendering import render
from office.kit.rights import actor_of, may
from office.kit.tabular.words import normalize_text
from office.papers.outgoing.operations import State as PaperState
from office.papers.outgoing.tables import OutgoingPaper, outgoing
from office.papers.signing.issuing import chosen_path, load_chosen

NAMESAKES = 200  # the latest letters under the same name, among which the same person is sought
OFFERED = 5


def page(request: PageRequest) -> Response:
    today = localtime(request.now).date()
    letter = store.get_requested_letter(request.db, request, READ)
    identities = Identities(request.db, request.site.auth.settings)
    values = _about_writer(request, letter) | {
        "unsigned": awaits_signature(letter) and identities.has_name(letter.writer),
        "done": get_action_summary(request.db, request, steps),
        "story": format_history(
            request,
            letters,
            letter.id,
            (*labels.EDITED, labels.STATE),
            _history_verb,
        ),
    }
    unnumbered = _unnumbered(request.db, letter)
    due, its_papers = store.due_of(letter), select(steps.c.paper).filter_by(letter=letter.id)
    values |= {
        "lacks_summary": letter.summary == placeholder(),
        "keeps": may(actor_of(request), KEEP, letter),
        "sections": load_sections(request, Slot.LETTER, f"letter:{letter.id}"),
        "issuing": load_chosen(request, outgoing.c.id.in_(its_papers), unnumbered),
        "unnumbered": unnumbered,
        "acts": open_steps(letter),
        "suspended": is_suspended(letter),
        "proposed": suggest_next_action(letter, today),
        "limit": due and describe_deadline(request.user.language, due),
        "days_left": due and (due.day - today).days,
        "names": accounts.names(request.site.auth),
    }
    values |= {"labels": labels, "subject_of": papers.subject_of}
    return render(request, "letters/letter.html", 200, **values)


def paper_page(request: PageRequest, paper: OutgoingPaper) -> str | None:
    letter = store.find_by_step(request.db, steps.c.paper == paper.id)
    return chosen_path(paper) if letter and may(actor_of(request), READ, letter) else None


def _history_verb(revision: Revision) -> str:
    """Return the verb with which the history shows an import, or "" for any other revision.

    An imported letter is recognised by its column `identity`, which other letters leave empty.
    """
    is_new = not (revision.before or revision.undoes)
    return IMPORTED if is_new and (revision.after or {}).get("identity") else ""


def _unnumbered(connection: Connection, letter: Letter) -> int | None:
    """Return the first paper that waits for a number.

    Reminders and objections count only while the body's answer is awaited.
    """
    needless = () if letter.state == State.MONITORING else (Act.URGE, Act.OBJECT)
    waiting = select(steps.c.paper).filter_by(letter=letter.id).join(outgoing)
    waiting = waiting.where(outgoing.c.state == PaperState.ENTERED, steps.c.act.not_in(needless))
    paper_id: int | None = connection.scalar(waiting.order_by(steps.c.id).limit(1))
    return paper_id


def _about_writer(request: PageRequest, letter: Letter) -> dict[str, object]:
    identities = Identities(request.db, request.site.auth.settings)
    shown, linked = identities.one(letter.writer), store.family(request.db, letter.id)
    same_writer = _by_same_writer(request.db, identities, shown.writer) if shown.writer else []
    course = papers.load_course(request.db, letter, identities)
    linked_ids = {each.id for each in linked}
    logged = list(request.db.scalars(select(looks.c.field).filter_by(writer=shown.id)))
    return {
        "steps": course,
        "sent": [step.id for step in course if papers.first_of(course, step).act in TO_WRITER],
        "letter": identities.masked([letter])[0],
        "shown": shown,
        "originals": identities.originals(shown.id) if shown.writer else [],
        "permitted": has_permit(request.db, request.session.person),
        "looks": len(logged) - logged.count("typed"),
        "typed": logged.count("typed"),
        "scans": scans_of(request.db, letter.id, None if shown.protected else identities.key),
        "linked": identities.masked(entry for entry in linked if entry.id != letter.id),
        "same": [entry for entry in same_writer if entry.id not in linked_ids][:OFFERED],
    }


def _by_same_writer(connection: Connection, identities: Identities, writer: Writer) -> list[Letter]:
    """Return the ordinary letters under this name that share an address or a number with it."""
    query = select(letters).where(
        letters.c.writer.in_(identities.named(writer.name)), in_workspace(letters)
    )
    namesakes = fetch_all(connection, Letter, query.order_by(letters.c.id.desc()).limit(NAMESAKES))
    others = identities.shown(letter.writer for letter in namesakes)
    return [
        letter
        for letter in namesakes
        if _contact_details(others[letter.writer].writer) & _contact_details(writer)
    ]


def _contact_details(writer: Writer | None) -> set[str]:
    return (
        {normalize_text(writer.address), writer.phone, writer.id_number} - {""} if writer else set()
    )
