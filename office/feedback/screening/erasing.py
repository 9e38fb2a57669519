"""Erases what a report said: a state secret, or a letter once the register has sealed it."""

from __future__ import annotations

from io import BytesIO
from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.catalogue import LANGUAGES, text
from office.documents.pipeline.erasing import discard
from office.documents.pipeline.traces import overwrite_deleted
from office.feedback import identity, records
from office.feedback.masking import numbers_in, own_name, without_person
from office.feedback.records import PATH, WORK
from office.feedback.rules import Channel, Reason, State, Step
from office.feedback.screening.tables import moved
from office.feedback.tables import TYPED, answers, cases, photos, reporters, steps
from office.kit.changes import history, revisions
from office.kit.files.attachments import MOST
from office.kit.files.content import read_kept, save_file
from office.kit.files.sniffing import type_of
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.notices.tables import notice
from office.kit.striking import strike
from office.kit.written import id_in
from office.letters import records as letters
from office.letters import scans
from office.letters.identity import Writer, key_of
from office.letters.rules import Eligibility, Source

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from sqlalchemy import RowMapping

    from hub.settings import Settings
    from hub.web.asking import Ask
    from office.kit.changes import Change

    Scans = Sequence[Mapping[str, object]]


def _finish(job: Job) -> None:
    discard(job.office, job.settings, job.args["files"])
    overwrite_deleted(job.office)


FINISH = JobKind("screening.erasing", _finish, attempts=30, quiet=True)


def erase_secret(c: Change, case: RowMapping) -> None:
    _erase(c, case["id"], Reason.SECRET, "screening.told_secret")


def sealed_photos(ask: Ask) -> Scans:
    """Copy a case's photos for the register of letters. Call it outside a change."""
    office, settings = ask.site.office, ask.site.doors.settings
    own = select(photos.c.file).filter_by(feedback=id_in(ask.path["id"])).order_by(photos.c.id)
    with office.connect() as connection:
        digests = connection.scalars(own.limit(MOST)).all()
    key = key_of(settings)
    made: list[Mapping[str, object]] = []
    for number, content in enumerate((read_kept(settings, it) for it in digests), 1):
        file = save_file(office, settings, BytesIO(key.seal(content)), ask.now)
        facts = {"type": type_of(BytesIO(content)), "size": len(content)}
        made.append({"file": file, "name": scans.sealed_name(key, f"{number}.jpg"), **facts})
    return made


def move_to_letters(
    c: Change, settings: Settings, case: RowMapping, kind: str, kept: Scans
) -> None:
    """What stays here is the same for a complaint and a denunciation, so no page can tell which."""
    writer, words = _letter_of(c, settings, case)
    new = letters.NewLetter(
        writer=writer,
        kind=kind,
        summary=without_person(words) or text(LANGUAGES[0], f"feedback.kind_{case['kind']}"),
        received=case["received_on"],
        source=Source.COUNTER if case["channel"] == Channel.COUNTER else Source.ONLINE,
        eligibility=Eligibility.ELIGIBLE if writer.name else Eligibility.ANONYMOUS,
    )
    letter = letters.receive(c, settings, new)
    for scan in kept:
        scans.enter(c, scans.LETTER, letter, **scan)
    _erase(c, case["id"], Reason.OUT_OF_SCOPE, "screening.told_letter")
    c.insert(moved, feedback=case["id"], letter=letter)


def _letter_of(c: Change, settings: Settings, case: RowMapping) -> tuple[Writer, str]:
    """A name or number that was only typed into the words is sealed with the writer."""
    own = select(reporters).filter_by(feedback=case["id"]).order_by(reporters.c.id)
    rows, seal = c.connection.execute(own).mappings().all(), identity.key_of(settings)
    typed = [it[part] for it in rows for part in TYPED if it[part]] or [case["title"], case["text"]]
    words = "\n".join(filter(None, (*typed, case["place"])))
    contacts = [identity.unsealed(seal, it["contact"]) for it in rows]
    first, *others = contacts or [identity.Contact()]
    more = [", ".join(filter(None, (it.name, it.phone, it.email))) for it in others]
    lines = "\n".join(filter(None, (*more, *numbers_in(words))))
    name = first.name or own_name(words)
    return Writer(name=name, phone=first.phone, address=first.email, representatives=lines), words


def _erase(c: Change, case: int, reason: Reason, told: str) -> None:
    """The key stays, so that a phone that sends the report again does not bring it back."""
    _strike_past(c, case)
    blank = dict.fromkeys(TYPED, "") | {"contact": None}
    c.connection.execute(reporters.update().filter_by(feedback=case).values(blank))
    taken = photos.delete().filter_by(feedback=case).returning(photos.c.file, photos.c.covered)
    files = {digest for row in c.connection.execute(taken) for digest in row if digest}
    c.connection.execute(
        notice.delete().where(notice.c.link.in_([f"{it}/{case}" for it in (PATH, WORK)]))
    )
    language = c.connection.scalar(select(reporters.c.language).filter_by(feedback=case))
    remark = text(language if language in LANGUAGES else LANGUAGES[0], told)
    ended = {"state": State.REJECTED, "reason": reason, "remark": remark, "public": False}
    nobody = {"body": "", "unit": None, "person": "", "urgent": False}
    records.move(c, case, Step.REJECTED, remark, **ended, **nobody, stopped_on=None, asked_due=None)
    enqueue(c.connection, FINISH, {"files": sorted(files)})


def _strike_past(c: Change, case: int) -> None:
    """Steps that were undone are found through the changes that the case has seen."""
    seen = {it.change for it in history(c.connection, cases, case)}
    past = [it for change in seen for it in revisions(c.connection, change)]
    own = {
        it.id for it in past if it.table == steps.name and it.after and it.after["feedback"] == case
    }
    given = c.connection.scalars(select(answers.c.id).filter_by(feedback=case)).all()
    strike(c, steps.c.id, own, text="")
    strike(c, answers.c.id, given, text="", team="")
    strike(c, cases.c.id, [case], title="", text="", remark="", village="", lat=None, lon=None)
