"""The usual programme of a term's first session.

It is worded so that the chair's console recognises the items and can lead through them.
"""

from datetime import date

from sqlalchemy import Connection

from hub.catalogue import text
from office.council.roster.bodies import usual_bodies
from office.council.roster.queries import bodies_on
from office.kit.council.profile import Profile


def first_programme(connection: Connection, profile: Profile, day: date) -> str:
    """Return the programme as text, one item a line.

    The election of lay assessors is left out for a commune: only a province or city elects them.
    """
    usual = [
        body.name for body in usual_bodies(profile) if body.kind == "committee" and body.ticked
    ]
    committees = [row.name for row in bodies_on(connection, day, "committee")] or usual
    names = (
        name.partition(" ")[2] if name.lower().startswith("ban ") else name for name in committees
    )
    level = profile.level_word
    lines = [
        text("vi", "next_session.first_opening", level=level),
        *(text("vi", "next_session.first_head", committee=name) for name in names),
        text("vi", "next_session.first_executive", level=level),
        *([] if profile.is_commune else [text("vi", "next_session.first_assessors")]),
        text("vi", "next_session.first_closing", level=level),
    ]
    return "\n".join(lines)
