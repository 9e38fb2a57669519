"""What a health check returns.

A finding's cure is the advice on how to fix it.
"""

from collections import defaultdict
from enum import StrEnum, auto

from msgspec import Struct

from hub.catalogue import catalogue, fill, text

PATH = "/office/admin/health"


class Status(StrEnum):
    """Ordered from worst to best. Only a problem raises an alert or the exit status."""

    PROBLEM = auto()
    WARNING = auto()
    SKIPPED = auto()  # another problem prevents the check
    OK = auto()
    UNUSED = auto()


class Finding(Struct, frozen=True):
    """One result. Its words are `health.CODE`, and `health.CODE_cure` if something is wrong."""

    status: Status
    code: str
    values: dict[str, str | int] = {}
    link: str = ""  # the page that fixes it
    command: str = ""  # what a technician types
    for_province: bool = False  # only the technician of the shared server can fix it

    @property
    def is_bad(self) -> bool:
        return self.status in (Status.PROBLEM, Status.WARNING)

    def message(self, language: str) -> str:
        return self._translate(language, f"health.{self.code}")

    def cure(self, language: str) -> str:
        key = "health.tell_province" if self.for_province else f"health.{self.code}_cure"
        return self._translate(language, key)

    def _translate(self, language: str, key: str) -> str:
        """Fill in a catalogue text.

        Missing words are tolerated, because another version may have stored the finding.
        """
        return fill(catalogue(language).get(key, ""), defaultdict(str, self.values))


Report = dict[str, list[Finding]]  # by the name of the check
SKIPPED = Finding(Status.SKIPPED, "skipped")
TRIAL = Finding(Status.UNUSED, "trial")


def ok(code: str, **values: str | int) -> Finding:
    return Finding(Status.OK, code, values)


def problem(code: str, link: str = "", /, **values: str | int) -> Finding:
    return Finding(Status.PROBLEM, code, values, link)


def warning(code: str, link: str = "", /, **values: str | int) -> Finding:
    return Finding(Status.WARNING, code, values, link)


def flatten(report: Report) -> list[tuple[str, Finding]]:
    return [(name, finding) for name, findings in report.items() for finding in findings]


def with_status(report: Report, status: Status) -> list[tuple[str, Finding]]:
    return [(name, finding) for name, finding in flatten(report) if finding.status is status]


def summarize(report: Report, language: str, *, problems_elsewhere: int = 0) -> str:
    """Return the report in one line. A check that could not be made does not count as passed."""
    problems = len(with_status(report, Status.PROBLEM)) + problems_elsewhere
    warnings = len(with_status(report, Status.WARNING))
    if problems or warnings:
        return text(language, "health.summary", problems=problems, warnings=warnings)
    if skipped := with_status(report, Status.SKIPPED):
        return text(language, "health.summary_skipped", count=len(skipped))
    return text(language, "health.all_well")
