"""Two sealed letters that wait for the made-up clerk, and two resolutions for the axis."""

import tomllib
from datetime import timedelta
from io import BytesIO
from pathlib import Path
from typing import Any

from sqlalchemy import select

from db.engine import write
from hub.catalogue import text
from hub.clock import localtime, machine_time
from hub.meeting.base import SECOND
from hub.web.users import Site
from nghitruong.demo.office.registers import CLERK
from office.kit.changes import change
from office.kit.database.records import fetch_one
from office.kit.files.attachments import attach
from office.kit.files.content import save_file
from office.kit.hooks import DEMO_DATA
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.processes import make_file
from office.kit.register import register_slice
from office.kit.registry import implementations_of
from office.kit.slice import Area
from office.papers.exchange import operations
from office.papers.exchange.axis_list import FETCH
from office.papers.exchange.edxml.messages import Attachment, Document, document_id
from office.papers.exchange.organs.slice import ORGANS
from office.papers.exchange.rounds import keep_raw
from office.papers.exchange.simulator.bodies import DEMO_COUNCIL, PLAYED
from office.papers.outgoing.recipients import add_recipients
from office.papers.outgoing.series import LETTER, NORMATIVE, RESOLUTION, Allotment
from office.papers.outgoing.tables import OutgoingPaper, outgoing
from office.papers.signing.child_tasks import Occasion, sign_pdf
from office.papers.signing.stamps import Holder, issuing_stamps
from office.text.official.document import Official, Paragraph, Signer
from office.text.official.files import official_pdf, place_of

AFTER = 20 * SECOND  # the hall's screens and documents come first


def add_demo_post(site: Site) -> None:
    with write(site.office) as connection:
        enqueue(connection, DEMO_POST, at=machine_time() + AFTER)
        if site.auth.settings.exchanges:
            enqueue(connection, FETCH, at=machine_time() + AFTER)


def _post(job: Job) -> None:
    from office.papers.exchange.edxml.writer import serialize_message
    from office.papers.exchange.simulator.signer import with_signature
    from office.papers.signing.keys.file import trial_key

    if job.settings.exchange_organ_id != DEMO_COUNCIL.id:
        return
    payload = tomllib.loads(Path(__file__).with_suffix(".toml").read_text("utf-8"))
    for letter in payload["letters"]:
        document = _letter(job, letter)
        package = make_file(
            with_signature, serialize_message(document), trial_key(document.sender.name)
        )
        keep_raw(job, BytesIO(package))
    for series in (NORMATIVE, RESOLUTION):
        _resolution(job, series, payload["resolutions"])


def _letter(job: Job, payload: dict[str, Any]) -> Document:
    sender, today = (
        next(organ for organ in PLAYED if organ.id == payload["from"]),
        localtime(job.now).date(),
    )
    number, notation = payload["code"].split("/")
    paper = _paper(job, "CÔNG VĂN", sender.name, "GIÁM ĐỐC", payload)
    pdf = _sealed(job, paper, Allotment(LETTER, int(number), today, notation))
    if payload.get("changed"):
        pdf = b"%PDF-1.5" + pdf[8:]
    return Document(
        sender=sender,
        to=(DEMO_COUNCIL,),
        id=document_id(sender.id, today, payload["code"]),
        number=number,
        notation=notation,
        subject=payload["subject"],
        issued=today,
        type_name="Công văn",
        due=today + timedelta(days=payload["due"]) if "due" in payload else None,
        attachments=(Attachment(f"{number}-{notation}.pdf", pdf),),
    )


def _resolution(job: Job, series: str, payload: dict[str, Any]) -> None:
    issued = select(outgoing).filter_by(series=series, state="issued").order_by(outgoing.c.id)
    with job.office.connect() as connection:
        row = fetch_one(connection, OutgoingPaper, issued.limit(1))
    assert row.number is not None  # it is issued
    assert row.day is not None
    payload = payload | {"subject": row.title, "signer": row.signer}
    paper = _paper(job, "NGHỊ QUYẾT", DEMO_COUNCIL.name, "CHỦ TỊCH", payload)
    pdf = _sealed(job, paper, Allotment(series, row.number, row.day))
    digest = save_file(job.office, job.settings, BytesIO(pdf), job.now)
    with change(job.office, CLERK, job.now) as tx:
        attach(tx, outgoing.name, row.id, digest, f"Nghị quyết {row.number}.pdf")
        add_recipients(tx, row.id, payload["to"])
        if series == RESOLUTION:
            add_recipients(tx, row.id, payload["also_to"])
            operations.send(tx, row, DEMO_COUNCIL, [digest], operations.Terms())


def _paper(job: Job, kind: str, body: str, capacity: str, payload: dict[str, Any]) -> Official:
    return Official(
        kind=kind,
        title=payload["subject"],
        council=body,
        place=place_of(DEMO_COUNCIL.name),
        blocks=tuple(map(Paragraph, payload["text"])),
        signers=(Signer("head", capacity, payload["signer"]),),
        mark=text("vi", "office.paper_mark_demonstration"),
        made_at=job.now,
    )


def _sealed(job: Job, paper: Official, allotment: Allotment) -> bytes:
    from office.papers.signing.keys.file import trial_key

    occasion = Occasion(Holder(paper.council, trial=True), job.now, job.settings)
    pdf, stamps = make_file(official_pdf, paper), issuing_stamps(allotment, b"")
    return make_file(sign_pdf, pdf, stamps, trial_key(paper.council), occasion)


DEMO_POST = JobKind("exchange.demo_post", _post, attempts=1)


def add_demo_organs(site: Site) -> None:
    rows = Path(__file__).with_name("exchange_organs.csv")
    register = register_slice(ORGANS, Area.DOCUMENTS, demo=rows)
    for add_rows in implementations_of(DEMO_DATA, [register]):
        add_rows(site)
