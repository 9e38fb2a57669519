"""The made-up council's retention period for recordings."""

from hub.auth.audit import ActingUser
from hub.meeting.base import HUB_ACTOR
from hub.web.users import Site
from office.decisions.record.recordings.tables import periods
from office.kit.changes import change


def set_demo_period(site: Site) -> None:
    with change(site.office, ActingUser(HUB_ACTOR, ""), site.now()) as tx:
        tx.insert(periods, days=5 * 365)
