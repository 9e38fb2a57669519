"""Says on whose letterhead, and in whose series, a supervision's paper goes out.

An issuer is given by its key, such as `committee:3`.
"""

from sqlalchemy import Connection

from office.kit.tabular.words import normalize_text
from office.oversight.supervision.store import PaperRecord, is_locked
from office.oversight.supervision.tables import Supervision
from office.papers.outgoing.series import body_of, codes_of
from office.papers.paperwork.drafts import own_issuer
from office.papers.paperwork.store import get_edition

OWN_SERIES = ("committee", "group")


def usual_issuer(supervision: Supervision) -> str:
    """Return the issuer of a new paper. A committee or a delegate group issues its own."""
    is_own = supervision.kind in OWN_SERIES and supervision.unit
    return f"{supervision.kind}:{supervision.unit}" if is_own else own_issuer()


def paper_issuer(
    connection: Connection, supervision: Supervision, paper: PaperRecord | None
) -> str:
    """Return the issuer of a paper. One that is submitted or numbered stays in its series."""
    usual = usual_issuer(supervision)
    if paper is None or not is_locked(paper):
        return usual
    if paper.outgoing and (edition := get_edition(connection, paper.outgoing)):
        return body_of(edition.series)
    # It was issued elsewhere, so only the code at the end of its number tells by whom.
    code = normalize_text(codes_of(connection)[usual])
    return usual if normalize_text(paper.notation).endswith(code) else own_issuer()
