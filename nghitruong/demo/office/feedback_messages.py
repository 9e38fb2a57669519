"""Lets a visitor of the demonstration be a reporter."""

from sqlalchemy import select

from hub.web.users import Site
from office.casework.feedback.links import link_url
from office.casework.feedback.rules import State
from office.casework.feedback.tables import Reporter, cases, reporters


def link_to_judge(site: Site) -> str:
    """Return the link that the reporter of an answered case has got, or nothing."""
    query = select(reporters, cases.c.code).join(cases).where(reporters.c.decides)
    query = query.where(cases.c.state == State.ANSWERED, cases.c.verdict == "")
    with site.office.connect() as connection:
        row = connection.execute(query.order_by(reporters.c.id).limit(1)).first()
    return link_url(site.auth.settings, row.code, Reporter.from_row(row)) if row else ""
