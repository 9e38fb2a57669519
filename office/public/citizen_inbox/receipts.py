"""Masks other people in everything that a sender reads, by passing it to `Reader.checked`.

A text is `cleared` if a person has published it, or has written it to this sender.
"""

from collections.abc import Iterable
from functools import partial

from msgspec.structs import replace
from sqlalchemy import Connection

from hub.settings import Settings
from office.casework.feedback.public import PublicCase
from office.casework.feedback.public_history import PublicEvent
from office.casework.feedback.rules import Step as CaseStep
from office.casework.feedback.tables import Reporter
from office.kit.shortcuts import or_404
from office.public.citizen_inbox.matters import reader_of
from office.public.submissions.tables import Submission
from office.public.submissions.targets import REPORTER, SUBMISSION
from office.public.submissions.tracks import Status, Step, tracks
from office.text.privacy.readers import Reader


def status_of(
    connection: Connection, settings: Settings, submission: Submission, language: str, now: int
) -> Status:
    track = or_404(tracks().get(submission.track))
    status = track.status(connection, settings, submission, language, now)
    return checked_status(reader_of(connection, settings, SUBMISSION, submission.id), status)


def reader_of_report(
    connection: Connection, settings: Settings, reporter: Reporter | None
) -> Reader:
    """Return a report's first reporter, or a reader who knows no sender.

    Anybody can join a public report, and a mask in its public text would tell them who reported.
    """
    if reporter is None or not reporter.decides:
        return Reader()
    return reader_of(connection, settings, REPORTER, reporter.id)


def checked_status(reader: Reader, status: Status) -> Status:
    return replace(
        status,
        steps=[_checked_step(reader, step) for step in status.steps],
        note=reader.checked(status.note, cleared=True),
        subject=reader.checked(status.subject, cleared=status.subject_cleared),
    )


def checked_case(reader: Reader, case: PublicCase) -> PublicCase:
    """Return a case with its texts masked for this reader.

    The centre has confirmed the texts of a public case, but not those of a private one.
    """
    checked = partial(reader.checked, cleared=case.public)
    answers = (
        replace(answer, text=checked(answer.text), team=checked(answer.team))
        for answer in case.answers
    )
    return replace(case, title=checked(case.title), text=checked(case.text), answers=tuple(answers))


def checked_events(reader: Reader, events: Iterable[PublicEvent]) -> list[PublicEvent]:
    """Return a case's events with their texts masked for this reader.

    Their own remarks stay whole: a mask there would confirm a guess at another sender.
    """
    return [
        event if event.step == CaseStep.ADDED else replace(event, text=reader.checked(event.text))
        for event in events
    ]


def _checked_step(reader: Reader, step: Step) -> Step:
    if step.original:
        text = reader.answer(step.original, step.text, cleared=step.cleared)
    else:
        text = reader.checked(step.text, cleared=step.cleared)
    return replace(
        step,
        original="",
        title=reader.checked(step.title, cleared=True),
        text=text,
        files=[replace(file, title=reader.checked(file.title)) for file in step.files],
    )
