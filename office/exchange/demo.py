"""Two sealed letters that wait for the made-up clerk, and two resolutions for the axis."""

from __future__ import annotations

import tomllib
from datetime import timedelta
from io import BytesIO
from pathlib import Path
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from db.engine import write
from hub.catalogue import text
from hub.clock import hall_time, machine_time
from hub.meeting.base import SECOND
from office.exchange import sending
from office.exchange.bodies import FETCH
from office.exchange.edxml.messages import Attachment, Document, document_id
from office.exchange.rounds import keep_raw
from office.exchange.simulator.bodies import DEMO_COUNCIL, PLAYED
from office.kit.changes import change
from office.kit.files.attachments import attach
from office.kit.files.content import save_file
from office.kit.jobs import JobKind, enqueue
from office.kit.makers import make_file
from office.official.document import Official, Paragraph, Signer
from office.official.files import official_pdf, place_of
from office.outgoing.sending import add_recipients
from office.outgoing.series import LETTER, NORMATIVE, RESOLUTION, Allotment
from office.outgoing.tables import outgoing
from office.registers.demo import CLERK
from office.signing.signing import Occasion, signed
from office.signing.stamps import Holder, issuing_stamps

if TYPE_CHECKING:
    from hub.web.visit import Site
    from office.kit.jobs import Job

AFTER = 20 * SECOND  # the hall's screens and documents come first


def add_demo_post(site: Site) -> None:
    with write(site.office) as connection:
        enqueue(connection, DEMO_POST, at=machine_time() + AFTER)
        if site.doors.settings.exchanges:
            enqueue(connection, FETCH, at=machine_time() + AFTER)


def _post(job: Job) -> None:
    from office.exchange.edxml.writing import written
    from office.exchange.simulator.sealing import with_signature
    from office.signing.keys.file import trial_key

    if job.settings.exchange_organ_id != DEMO_COUNCIL.id:
        return
    told = tomllib.loads(Path(__file__).with_suffix(".toml").read_text("utf-8"))
    for letter in told["letters"]:
        document = _letter(job, letter)
        package = make_file(with_signature, written(document), trial_key(document.sender.name))
        keep_raw(job, BytesIO(package))
    for series in (NORMATIVE, RESOLUTION):
        _resolution(job, series, told["resolutions"])


def _letter(job: Job, told: dict[str, Any]) -> Document:
    sender, today = next(it for it in PLAYED if it.id == told["from"]), hall_time(job.now).date()
    number, notation = told["code"].split("/")
    paper = _paper(job, "CÔNG VĂN", sender.name, "GIÁM ĐỐC", told)
    pdf = _sealed(job, paper, Allotment(LETTER, int(number), today, notation))
    if told.get("changed"):
        pdf = b"%PDF-1.5" + pdf[8:]
    return Document(
        sender=sender,
        to=(DEMO_COUNCIL,),
        id=document_id(sender.id, today, told["code"]),
        number=number,
        notation=notation,
        subject=told["subject"],
        issued=today,
        type_name="Công văn",
        due=today + timedelta(days=told["due"]) if "due" in told else None,
        attachments=(Attachment(f"{number}-{notation}.pdf", pdf),),
    )


def _resolution(job: Job, series: str, told: dict[str, Any]) -> None:
    issued = select(outgoing).filter_by(series=series, state="issued").order_by(outgoing.c.id)
    with job.office.connect() as connection:
        row = connection.execute(issued.limit(1)).one()
    told = told | {"subject": row.title, "signer": row.signer}
    paper = _paper(job, "NGHỊ QUYẾT", DEMO_COUNCIL.name, "CHỦ TỊCH", told)
    pdf = _sealed(job, paper, Allotment(series, row.number, row.day))
    digest = save_file(job.office, job.settings, BytesIO(pdf), job.now)
    with change(job.office, CLERK, job.now) as c:
        attach(c, outgoing.name, row.id, digest, f"Nghị quyết {row.number}.pdf")
        add_recipients(c, row.id, told["to"])
        if series == RESOLUTION:
            add_recipients(c, row.id, told["also_to"])
            sending.send(c, row, DEMO_COUNCIL, [digest], sending.Terms())


def _paper(job: Job, kind: str, body: str, capacity: str, told: dict[str, Any]) -> Official:
    return Official(
        kind=kind,
        title=told["subject"],
        council=body,
        place=place_of(DEMO_COUNCIL.name),
        blocks=tuple(map(Paragraph, told["text"])),
        signers=(Signer("head", capacity, told["signer"]),),
        mark=text("vi", "office.paper_mark_demonstration"),
        made_at=job.now,
    )


def _sealed(job: Job, paper: Official, allotment: Allotment) -> bytes:
    from office.signing.keys.file import trial_key

    occasion = Occasion(Holder(paper.council, trial=True), job.now, job.settings)
    pdf, stamps = make_file(official_pdf, paper), issuing_stamps(allotment, b"")
    return make_file(signed, pdf, stamps, trial_key(paper.council), occasion)


DEMO_POST = JobKind("exchange.demo_post", _post, attempts=1)
