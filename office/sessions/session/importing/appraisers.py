"""Keeps who submits and who appraises each imported item, for the page that tracks drafts.

The appraiser is the council's committee that examines a draft before the session.
"""

import logging

from sqlalchemy import Engine
from sqlalchemy.exc import SQLAlchemyError

from db.engine import write
from hub.meeting.kinds import ItemKind
from hub.meeting.sitting.session import Plan
from office.sessions.session.importing.tables import appraisers
from office.sessions.session.reading.plan import PlannedResolution, SessionPlan

log = logging.getLogger(__name__)

NO_RESOLUTION = PlannedResolution(no=0, title="")


def save_appraisers(office: Engine, session: int, read: SessionPlan, stored: Plan) -> None:
    """Store each imported item's submitter, appraiser and type, in place of the earlier ones.

    `stored` has the items that were `read`, in their order, but perhaps under other ids.
    """
    if not read.agenda:
        return
    resolutions = {resolution.no: resolution for resolution in read.resolutions}
    rows = []
    for planned, item in zip(read.agenda, stored.items, strict=False):
        is_report = item.kind is ItemKind.REPORT
        number = 0 if is_report else planned.resolution_no or 0
        resolution = resolutions.get(number, NO_RESOLUTION)
        values = {
            "appraiser": planned.appraiser or resolution.appraiser,
            "submitter": resolution.submitter,
            "type": resolution.type,
        }
        if any(values.values()):
            rows.append({"session": session, "item": item.id, **values})
    try:
        with write(office) as connection:
            connection.execute(appraisers.delete().filter_by(session=session))
            if rows:
                connection.execute(appraisers.insert(), rows)
    except SQLAlchemyError:  # a session can be made even if the office's database fails
        log.warning("the appraising committees could not be stored", exc_info=True)
