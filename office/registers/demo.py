"""The clerk and the days of the made-up registers."""

from datetime import date

from hub.auth.audit import By
from hub.auth.doors import DAY
from hub.clock import hall_time
from hub.web.visit import Site

CLERK = By("VP01", "")


def days_ago(site: Site, days: int) -> tuple[date, int]:
    """Return an earlier day and a moment in it; in January, none before this year's book."""
    now = site.now()
    at = now - min(days, hall_time(now).timetuple().tm_yday - 1) * DAY
    return hall_time(at).date(), at
