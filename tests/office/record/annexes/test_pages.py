"""The page and its files at a real hub, and the extracts on their way into the dossiers."""

import io
import re
from datetime import date

import openpyxl
from sqlalchemy import select

from hub.auth.audit import By
from hub.clock import machine_time
from office.documents.tables import documents, paper_items, renditions, versions
from office.kit.changes import change
from office.kit.database.engine import open_office
from office.kit.files.content import key_of, save_file
from office.kit.files.store import open_store
from office.kit.jobs import enqueue
from office.kit.jobs.worker import Worker
from office.official.files import read_blocks
from office.outgoing import flow
from office.outgoing.series import MINUTES, next_number
from office.record.annexes.filing import FILE_EXTRACTS
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.office.official.papers import pages_of
from tests.office.record.annexes.council import REASON, script, seated
from tests.office.secretariat import ONE

PAGE = f"{ONE}/annexes"
BY = By(CLERK, "")


def mark_secret(office, item):
    engine = open_office(office.hub.data, "")
    with change(engine, BY, machine_time()) as c:
        c.insert(paper_items, session=1, item=item)
    engine.dispose()


def test_the_chair_reads_and_downloads_annexes_and_extracts_until_one_is_secret(office):
    chair = office.opens(seated(), *script()).visitor(CHAIR)
    chair.open(PAGE)
    assert 'id="votes"' in chair.page
    assert "<b>Against (1):</b> Nguyễn Văn A51." in chair.page
    links = {one.rpartition("/")[2]: one for one in re.findall(f'"({PAGE}/[^"]+)"', chair.page)}

    def get(pattern):
        return chair.browser.get(next(links[name] for name in links if re.match(pattern, name)))

    assert get("so-do").content.startswith(b"\x89PNG")
    assert f"'{REASON}" in get("diem-danh.csv").text
    cells = openpyxl.load_workbook(io.BytesIO(get("diem-danh.xlsx").content)).active["F"]
    assert {cell.data_type for cell in cells if cell.value == REASON} == {"s"}
    assert "Nguyễn Văn A7 1" in pages_of(get("phat-bieu.pdf").content)[0]
    extract = " ".join(one.text for one in read_blocks(get("trich.*docx").content))
    assert "From the draft minutes" in extract
    assert "Nghị quyết học phí" in extract
    assert "18 present cast no vote" in extract
    assert "Thảo luận" not in extract
    for wrong in ("files/x.csv", "pictures/x.png", "extracts/x.pdf"):
        assert chair.browser.get(f"{PAGE}/{wrong}").status_code == 400

    mark_secret(office, "3")
    assert {get(name).status_code for name in ("trich.*pdf", "so-do", "bieu-quyet-theo")} == {400}


def issue(engine, settings, subject):
    pdf = save_file(engine, settings, io.BytesIO(b"%PDF-1.4"), machine_time())
    blank = dict.fromkeys(("title", "place", "link"), "")
    paper = flow.Submission(
        subject=subject, series=MINUTES, pdf=pdf, signers=(), session=1, **blank
    )
    with change(engine, BY, machine_time()) as c:
        made = flow.submit(c, paper, CLERK)
        flow.issue(c, made, next_number(c.connection, MINUTES, date(2026, 12, 8)), pdf)


def words(settings, row):
    return " ".join(pages_of(b"".join(open_store(settings).read(key_of(row.source)))))


def test_issued_minutes_file_each_extract_once_and_a_correction_adds_a_version(office, office_db):
    office.hub.prepare(seated(), *script())
    settings = office.hub.doors.settings

    def filed():
        Worker(office_db, settings, [FILE_EXTRACTS]).run_due()
        shelf = select(documents.c.id, documents.c.item, renditions.c.source)
        with office_db.connect() as connection:
            joined = shelf.select_from(versions.join(documents).join(renditions))
            return connection.execute(joined.order_by(versions.c.id)).all()

    issue(office_db, settings, "minutes:1")
    (first,) = filed()
    assert first.item == "3"
    assert "the minutes 01/BB-HĐND of 08/12/2026" in words(settings, first)
    assert "DRAFT" not in words(settings, first)
    with change(office_db, BY, machine_time()) as c:
        enqueue(c.connection, FILE_EXTRACTS, {"session": 1})
    assert filed() == [first]
    issue(office_db, settings, "minutes:1:correction:1")
    _, second = filed()
    assert second.id == first.id
    assert "corrections 02/BB-HĐND" in words(settings, second)
