"""What the made-up council's clerk adds for the portal: older texts, and the files of reports."""

from __future__ import annotations

import tomllib
from io import BytesIO
from itertools import product
from pathlib import Path
from typing import TYPE_CHECKING

from sqlalchemy import select

from office.feedback.demo_pictures import picture
from office.kit.files.attachments import attach
from office.kit.files.content import save_file
from office.kit.files.evidence import Evidence
from office.official.document import Official, Paragraph
from office.official.files import official_pdf
from office.publishing.look.slice import DEMONSTRATION
from office.publishing.outcomes.tables import english_titles, guidance, proofs, wordings
from office.publishing.resolutions.amended import as_typed, proposed
from office.record.resolutions.effect import Effects
from office.record.resolutions.text.pieces import typed
from office.tasks.tables import reports

if TYPE_CHECKING:
    from sqlalchemy import Connection, Table

    from office.kit.changes import Change
    from office.kit.jobs import Job

Files = list[tuple[str, str, str]]  # digest, name in the office, title in public


def _told() -> dict[str, dict[str, str]]:
    return tomllib.loads(Path(__file__).with_suffix(".toml").read_text("utf-8"))


def enter_titles(connection: Connection) -> None:
    titled = set(connection.scalars(select(english_titles.c.resolution)))
    for one, (start, title) in product(
        Effects(connection).known.values(), _told()["english"].items()
    ):
        if one.title.startswith(start) and one.key not in titled:
            connection.execute(english_titles.insert().values(resolution=one.key, title=title))


def enter_guidance(connection: Connection) -> None:
    guided, told = set(connection.scalars(select(guidance.c.resolution))), _told()["guidance"]
    for one in Effects(connection).known.values():
        if one.key not in guided and (papers := told.get(one.notation)):
            connection.execute(guidance.insert().values(resolution=one.key, papers=papers))


def enter_texts(connection: Connection) -> None:
    if connection.execute(select(wordings)).first():  # the visitor has been quicker
        return
    told = _told()["texts"]
    effects, rows = Effects(connection), []
    for one in (it for it in effects.known.values() if it.notation in told):
        rows.append((one.key, "", told[one.notation]))
        for by in (it.by for it in effects.upon(one.name) if it.kind == "amends" and it.by):
            text = proposed(
                typed(told[one.notation]), one.notation, typed(told.get(by.notation, ""))
            )
            rows.append((one.key, by.key, as_typed(text)))
    for row in rows:
        connection.execute(wordings.insert().values(row))


def files_for(job: Job, subject: str, text: str, *, photo: bool) -> Files:
    paper = Official(
        kind="BIÊN BẢN", title=subject, council=DEMONSTRATION["name"], blocks=(Paragraph(text),),
        mark="BẢN DÙNG THỬ", made_at=job.now, numbered=False,
    )  # fmt: skip
    made = [(BytesIO(official_pdf(paper)), "bb-ban-cuoi.pdf", f"Biên bản {subject.lower()}")]
    if photo:
        made.append((picture("road", mended=True), "IMG_2041.jpg", "Đường vào công trường"))
    return [
        (save_file(job.office, job.settings, it, job.now), name, title) for it, name, title in made
    ]


def prove(c: Change, row: int, files: Files, of: Table = reports) -> None:
    for digest, name, _ in files:
        attach(c, of.name, row, digest, name)
    added = Evidence(of).of(c.connection, [row])[-len(files) :]
    for one, (digest, _, title) in zip(added, files, strict=True):
        c.connection.execute(proofs.insert().values(attachment=one.id, title=title, file=digest))
