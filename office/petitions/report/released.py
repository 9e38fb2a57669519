"""Keeps the old URLs, forms and job of the report on petitions working.

The report is now edited on the shared pages of `office.paperwork`, where a subject is the key of
one report. A round is the series of meetings with voters before or after one session.
"""

from msgspec import Struct
from msgspec.structs import replace
from starlette.responses import Response

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.kit.jobs import Job, JobKind
from office.paperwork.moved import moved
from office.petitions.report import paper
from office.petitions.report.editions import Reports, fingerprint_of_round
from office.petitions.report.views import get_round


class Approval(Struct, frozen=True):
    """The part of an old job's arguments that names the round."""

    round: str | None


class SubmitArgs(Struct, frozen=True):
    paper: Approval


def _reports(request: PageRequest) -> Reports:
    with request.site.office.connect() as connection:
        return Reports(connection, fingerprint_of_round(get_round(connection, request)))


def current_subject(request: PageRequest) -> str:
    """Return the subject of the current report on the round that the URL names."""
    return _reports(request).current_subject


def last_subject(request: PageRequest) -> str:
    """Return the subject of the round's last submitted report, or else of its first."""
    reports = _reports(request)
    return reports.last.subject if reports.last else reports.next_subject


def save_passages(request: PageRequest) -> Response:
    """Save the form that had a field for each passage as the report's text."""
    form = request.form | {"text": paper.text_of(request.form)}
    return moved("text", current_subject)(replace(request, form=form))


def _ask_to_submit_again(job: Job[SubmitArgs]) -> None:
    """Fail a job that an older release queued, which tells the clerk to submit again.

    The report's wording has changed since, so the job's fingerprint no longer matches.
    """
    with job.office.connect() as connection:
        reports = Reports(connection, fingerprint_of_round(job.args.paper.round))
    if not reports.under_way:  # else an earlier attempt has submitted it
        raise UserError("report.submit_again")


SUBMIT = JobKind("report.submitting", _ask_to_submit_again, args=SubmitArgs)
