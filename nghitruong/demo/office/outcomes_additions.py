"""What the made-up council's clerk adds for the portal: amended texts, and the files of reports."""

import tomllib
from io import BytesIO
from itertools import product
from pathlib import Path

from sqlalchemy import Connection, Table, select

from nghitruong.demo.office.feedback_pictures import picture
from nghitruong.demo.office.portal import LOOK
from office.casework.tasks.tables import reports
from office.decisions.record.resolutions.effect import Effects
from office.kit.changes import Change
from office.kit.files.attachments import attach
from office.kit.files.content import save_file
from office.kit.files.evidence import Evidence
from office.kit.jobs import Job
from office.public.publishing.outcomes.tables import english_titles, guidance, proofs, wordings
from office.public.publishing.resolutions.amended import as_typed, propose_amended_text
from office.public.publishing.resolutions.library_texts import load_blocks
from office.text.official.document import Official, Paragraph
from office.text.official.files import official_pdf

Files = list[tuple[str, str, str]]  # digest, name in the office, title in public


def _told() -> dict[str, dict[str, str]]:
    return tomllib.loads(Path(__file__).with_suffix(".toml").read_text("utf-8"))


def enter_titles(connection: Connection) -> None:
    titled = set(connection.scalars(select(english_titles.c.resolution)))
    for issued_resolution, (start, title) in product(
        Effects(connection).known.values(), _told()["english"].items()
    ):
        if issued_resolution.title.startswith(start) and issued_resolution.key not in titled:
            connection.execute(
                english_titles.insert().values(resolution=issued_resolution.key, title=title)
            )


def enter_guidance(connection: Connection) -> None:
    guided, payload = set(connection.scalars(select(guidance.c.resolution))), _told()["guidance"]
    for issued_resolution in Effects(connection).known.values():
        if issued_resolution.key not in guided and (
            papers := payload.get(issued_resolution.notation)
        ):
            connection.execute(
                guidance.insert().values(resolution=issued_resolution.key, papers=papers)
            )


def enter_texts(connection: Connection) -> None:
    if connection.execute(select(wordings)).first():  # the visitor has been quicker
        return
    effects = Effects(connection)
    for relation in effects.relations:
        if relation.kind == "amends" and relation.to and relation.by and relation.by.file_name:
            before, orders = (
                load_blocks(connection, act.key) for act in (relation.to, relation.by)
            )
            text = as_typed(propose_amended_text(before, relation.to.notation, orders))
            row = {"resolution": relation.to.key, "amending": relation.by.key, "text": text}
            connection.execute(wordings.insert(), row)


def files_for(job: Job, subject: str, text: str, *, photo: bool) -> Files:
    paper = Official(
        kind="BIÊN BẢN", title=subject, council=LOOK["name"], blocks=(Paragraph(text),),
        mark="BẢN DÙNG THỬ", made_at=job.now, numbered=False,
    )  # fmt: skip
    result = [(BytesIO(official_pdf(paper)), "bb-ban-cuoi.pdf", f"Biên bản {subject.lower()}")]
    if photo:
        result.append((picture("road", mended=True), "IMG_2041.jpg", "Đường vào công trường"))
    return [
        (save_file(job.office, job.settings, entry, job.now), name, title)
        for entry, name, title in result
    ]


def prove(tx: Change, row: int, files: Files, of: Table = reports) -> None:
    for digest, name, _ in files:
        attach(tx, of.name, row, digest, name)
    added = Evidence(of).of(tx.connection, [row])[-len(files) :]
    for one, (digest, _, title) in zip(added, files, strict=True):
        tx.connection.execute(proofs.insert().values(attachment=one.id, title=title, file=digest))
