"""A letter's own page: its writer, what it says, what was done and what may be done next."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import func, select

from hub.auth import accounts
from hub.clock import hall_time
from office.deadlines.counting import told
from office.kit.acts import done_by
from office.kit.register.history import story_of
from office.kit.rendering import show
from office.kit.rights import actor_of, may
from office.kit.tables.words import plain
from office.letters import labels, records
from office.letters.handling import WITH_PAPERS
from office.letters.identity import Identities
from office.letters.rights import KEEP, READ, has_permit
from office.letters.rules import TO_WRITER, open_steps, proposed
from office.letters.scans import scans_of
from office.letters.tables import letters, looks, steps

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.letters.identity import Writer

NAMESAKES = 200  # the latest letters under the same name, among which the same person is sought
OFFERED = 5


def page(ask: Ask) -> Response:
    today = hall_time(ask.now).date()
    with ask.site.office.connect() as connection:
        row = records.asked(connection, ask, READ)
        values = _about_writer(connection, ask, row) | {
            "steps": connection.execute(
                WITH_PAPERS.where(steps.c.letter == row["id"]).order_by(steps.c.id)
            ).all(),
            "done": done_by(connection, ask, steps),
            "story": story_of(connection, ask, letters, row["id"], (*labels.EDITED, labels.STATE)),
        }
    due = records.due_of(row)
    values |= {
        "keeps": may(actor_of(ask), KEEP, row),
        "acts": open_steps(row["state"], row["originals"]),
        "proposed": proposed(row, today),
        "limit": due and told(ask.here.language, due),
        "days_left": due and (due.day - today).days,
        "names": accounts.names(ask.site.doors),
    }
    values |= {"letter": row, "labels": labels, "sent": TO_WRITER}
    return show(ask, "letters/letter.html", 200, **values)


def _about_writer(connection: Connection, ask: Ask, row: RowMapping) -> dict[str, object]:
    identities = Identities(connection, ask.site.doors.settings)
    shown, linked = identities.one(row["writer"]), records.family(connection, row["id"])
    same = _by_the_same(connection, identities, shown.writer) if shown.writer else []
    return {
        "shown": shown,
        "permitted": has_permit(connection, ask.session.person),
        "looks": connection.scalar(select(func.count()).where(looks.c.writer == shown.id)),
        "scans": scans_of(connection, row["id"], None if shown.protected else identities.key),
        "linked": [it for it in linked if it["id"] != row["id"]],
        "same": [it for it in same if it["id"] not in {one["id"] for one in linked}][:OFFERED],
    }


def _by_the_same(
    connection: Connection, identities: Identities, writer: Writer
) -> list[RowMapping]:
    """Return the ordinary letters under this name that share an address or a number with it."""
    named = select(letters).where(letters.c.writer.in_(identities.named(writer.name)))
    rows = connection.execute(named.order_by(letters.c.id.desc()).limit(NAMESAKES)).mappings().all()
    others = identities.shown(it["writer"] for it in rows)
    return [it for it in rows if _details(others[it["writer"]].writer) & _details(writer)]


def _details(writer: Writer | None) -> set[str]:
    return {plain(writer.address), writer.phone, writer.id_number} - {""} if writer else set()
