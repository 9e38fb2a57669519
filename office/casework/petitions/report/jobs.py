"""Ends the submissions of a report on petitions that an earlier release left in the queue."""

from msgspec import Struct

from hub.errors import UserError
from office.casework.petitions.report.editions import Reports, fingerprint_of_round
from office.kit.jobs import Job, JobKind


class Approval(Struct, frozen=True):
    """The part of an old job's arguments that names the round."""

    round: str | None


class SubmitArgs(Struct, frozen=True):
    paper: Approval


def _ask_to_submit_again(job: Job[SubmitArgs]) -> None:
    """Fail a job that an older release queued, which tells the clerk to submit again.

    The report's wording has changed since, so the job's fingerprint no longer matches.
    """
    with job.office.connect() as connection:
        reports = Reports(connection, fingerprint_of_round(job.args.paper.round))
    if not reports.under_way:  # else an earlier attempt has submitted it
        raise UserError("report.submit_again")


SUBMIT = JobKind("report.submitting", _ask_to_submit_again, args=SubmitArgs)
