"""Finds the signed notice that delegates may have."""

from sqlalchemy import Connection

from office.papers.outgoing.operations import State
from office.planning.convening.queries import SentNotice

SIGNED_NAME = "giay-trieu-tap-da-ky.pdf"


def signed_file(connection: Connection, issue: SentNotice) -> str | None:
    """Return the digest of the notice's issued PDF, or None if delegates must not get one.

    They must not if it is withheld, or says something other than `issue` does.
    """
    from office.planning.convening.draft import paper_of  # avoids an import cycle

    paper = paper_of(connection, issue.session, issue.summons)
    edition = paper.edition
    if edition is None or edition.state != State.ISSUED or paper.withheld or paper.outdated:
        return None
    # An earlier release's words cannot be compared, so they may name what is hidden by now.
    hides = any(entry.secret for entry in issue.summons.lines)
    return None if hides and paper.stored.submitted_facts != paper.facts else edition.pdf
