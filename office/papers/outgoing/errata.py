"""Finds the letters of correction that need not be sent, because their paper was annulled.

An erratum is a letter that corrects mistakes in an issued paper.
"""

from sqlalchemy import Connection, Text, cast, select

from office.papers.outgoing.tables import outgoing

ERRATUM = "erratum"  # `erratum:12` is the subject of a letter that corrects row 12

_letter, _annulled, _newer = outgoing.alias(), outgoing.alias(), outgoing.alias()
_letters = (
    select(_letter.c.id)
    .join(_annulled, _letter.c.subject == f"{ERRATUM}:" + cast(_annulled.c.id, Text))
    .where(_annulled.c.state == "annulled")
    .cte("needless_errata", recursive=True)
)
_replacing = select(_newer.c.id).join(
    _letters, _newer.c.subject == "correction:" + cast(_letters.c.id, Text)
)
# The ids of the letters whose paper is annulled, and of the letters that replace those.
NEEDLESS_ERRATA = select(_letters.union(_replacing).c.id)


def is_needless_erratum(connection: Connection, paper: int) -> bool:
    return paper in connection.scalars(NEEDLESS_ERRATA).all()
