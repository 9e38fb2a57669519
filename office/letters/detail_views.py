"""A letter's own page: its writer, what it says, what was done and what may be done next."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import func, select

from hub.auth import accounts
from hub.clock import localtime
from office.deadlines.calculator import describe_deadline
from office.kit.acts import get_action_summary
from office.kit.council.workspace_sql import in_workspace
from office.kit.hooks import Slot
from office.kit.register.history import IMPORTED, format_history
from office.kit.registry import load_sections
from office.kit.rendering import render
from office.kit.rights import actor_of, may
from office.kit.tables.words import normalize_text
from office.letters import labels, papers, store
from office.letters.forms import placeholder
from office.letters.identity import Identities
from office.letters.permissions import KEEP, READ, has_permit
from office.letters.rules import (
    TO_WRITER,
    Act,
    State,
    awaits_signature,
    is_suspended,
    open_steps,
    suggest_next_action,
)
from office.letters.scans import scans_of
from office.letters.tables import letters, looks, steps
from office.outgoing.operations import State as PaperState
from office.outgoing.tables import outgoing
from office.signing.issuing import chosen_path, load_chosen

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row, RowMapping
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Revision
    from office.letters.identity import Writer

NAMESAKES = 200  # the latest letters under the same name, among which the same person is sought
OFFERED = 5


def page(request: PageRequest) -> Response:
    today = localtime(request.now).date()
    with request.site.office.connect() as connection:
        row = store.get_letter(connection, request, READ)
        identities = Identities(connection, request.site.auth.settings)
        values = _about_writer(connection, request, row) | {
            "unsigned": awaits_signature(row) and identities.has_name(row["writer"]),
            "done": get_action_summary(connection, request, steps),
            "story": format_history(
                connection,
                request,
                letters,
                row["id"],
                (*labels.EDITED, labels.STATE),
                _history_verb,
            ),
        }
        unnumbered = _unnumbered(connection, row)
    due, own_papers = store.due_of(row), select(steps.c.paper).filter_by(letter=row["id"])
    values |= {
        "lacks_summary": row["summary"] == placeholder(),
        "keeps": may(actor_of(request), KEEP, row),
        "sections": load_sections(request, Slot.LETTER, f"letter:{row['id']}"),
        "issuing": load_chosen(request, outgoing.c.id.in_(own_papers), unnumbered),
        "unnumbered": unnumbered,
        "acts": open_steps(row),
        "suspended": is_suspended(row),
        "proposed": suggest_next_action(row, today),
        "limit": due and describe_deadline(request.user.language, due),
        "days_left": due and (due.day - today).days,
        "names": accounts.names(request.site.auth),
    }
    values |= {"labels": labels, "subject_of": papers.subject_of}
    return render(request, "letters/letter.html", 200, **values)


def paper_page(request: PageRequest, paper: Row[Any]) -> str | None:
    own = select(letters).where(letters.c.id.in_(select(steps.c.letter).filter_by(paper=paper.id)))
    with request.site.office.connect() as connection:
        letter = connection.execute(own).mappings().first()
    return chosen_path(paper) if letter and may(actor_of(request), READ, letter) else None


def _history_verb(revision: Revision) -> str:
    """Return the verb of an import. Only a letter from a file has an identity."""
    is_new = not (revision.before or revision.undoes)
    return IMPORTED if is_new and (revision.after or {}).get("identity") else ""


def _unnumbered(connection: Connection, letter: RowMapping) -> int | None:
    """Return the first paper that waits for a number. An answer makes reminders needless."""
    needless = () if letter["state"] == State.MONITORING else (Act.URGE, Act.OBJECT)
    waiting = select(steps.c.paper).filter_by(letter=letter["id"]).join(outgoing)
    waiting = waiting.where(outgoing.c.state == PaperState.ENTERED, steps.c.act.not_in(needless))
    return connection.scalar(waiting.order_by(steps.c.id).limit(1))


def _about_writer(
    connection: Connection, request: PageRequest, row: RowMapping
) -> dict[str, object]:
    identities = Identities(connection, request.site.auth.settings)
    shown, linked = identities.one(row["writer"]), store.family(connection, row["id"])
    same = _by_the_same(connection, identities, shown.writer) if shown.writer else []
    course = papers.load_course(connection, row, identities)
    return {
        "steps": course,
        "sent": [step.id for step in course if papers.first_of(course, step).act in TO_WRITER],
        "letter": identities.masked([row])[0],
        "shown": shown,
        "originals": identities.originals(shown.id) if shown.writer else [],
        "permitted": has_permit(connection, request.session.person),
        "looks": connection.scalar(select(func.count()).where(looks.c.writer == shown.id)),
        "scans": scans_of(connection, row["id"], None if shown.protected else identities.key),
        "linked": identities.masked(entry for entry in linked if entry["id"] != row["id"]),
        "same": [
            entry for entry in same if entry["id"] not in {element["id"] for element in linked}
        ][:OFFERED],
    }


def _by_the_same(
    connection: Connection, identities: Identities, writer: Writer
) -> list[RowMapping]:
    """Return the ordinary letters under this name that share an address or a number with it."""
    query = select(letters).where(
        letters.c.writer.in_(identities.named(writer.name)), in_workspace(letters)
    )
    rows = connection.execute(query.order_by(letters.c.id.desc()).limit(NAMESAKES)).mappings().all()
    others = identities.shown(row["writer"] for row in rows)
    return [row for row in rows if _details(others[row["writer"]].writer) & _details(writer)]


def _details(writer: Writer | None) -> set[str]:
    return (
        {normalize_text(writer.address), writer.phone, writer.id_number} - {""} if writer else set()
    )
