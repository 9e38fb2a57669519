"""Decide which checks are due, and which problems have lasted long enough for an alert."""

import logging
from contextlib import closing

from sqlalchemy import select

from hub.web.users import Site
from office.administration.admin.health.alerts import clear_alerts, problem_id, raise_alerts
from office.administration.admin.health.checks import CHECKS
from office.administration.admin.health.findings import Finding, Report, Status, with_status
from office.administration.admin.health.runner import check_site, installation_of
from office.administration.admin.health.tables import health_problem

# In polls, which are a minute apart. Frequent wrong sign-ins could lock the mail account.
PERIODS = {"mail": 60, "database": 60, "converters": 10, "backup": 5, "keys": 5, "recordings": 5}
# These read whole folders, and only warn.
ON_REQUEST = {"backup_schedule", "backup_encryption", "backup_sheet"}
BACKUP_GRACE = 90  # a PC that was switched off has had no chance to back up
log = logging.getLogger(__name__)


class HealthMonitor:
    def __init__(self, site: Site) -> None:
        self._site = site
        self._polls = 0
        self._seen: dict[str, set[str]] = {name: set() for name in CHECKS}
        self._unconfirmed: set[str] = set()

    def poll(self) -> None:
        """Run the checks that are due. A problem counts when it is found twice in a row."""
        site = self._site
        language = site.auth.settings.language
        with closing(installation_of(site, language)) as installation:
            if installation.is_trial():
                return
            due = {name for name in CHECKS if self._polls % PERIODS.get(name, 1) == 0}
            due = (due - ON_REQUEST) | self._unconfirmed
            self._polls += 1
            report = check_site(site, language, due)
            if confirmed := self._confirm(report, due):
                raise_alerts(site, confirmed)
            # Read-only first: a healthy hub whose office nobody opens need not make its tables.
            if installation.office_rows(health_problem, select(health_problem.c.id)):
                clear_alerts(site, report)

    def _confirm(self, report: Report, checked: set[str]) -> list[tuple[str, Finding]]:
        """Return the problems that the previous run of their check found too.

        A new problem is logged, and its check is run again at the next poll.
        """
        earlier = self._seen
        self._seen = earlier | {name: set[str]() for name in checked}
        self._unconfirmed = set()
        confirmed = []
        for name, finding in with_status(report, Status.PROBLEM):
            if finding.code not in earlier[name]:
                log.warning("a health check has failed: %s", problem_id(name, finding))
                self._unconfirmed.add(name)
            elif finding.code != "backup_old" or self._polls > BACKUP_GRACE:
                confirmed.append((name, finding))
            self._seen[name].add(finding.code)
        return confirmed
