"""A state secret leaves nothing behind but the fact that it was erased."""

import pytest
from sqlalchemy import select

from db.engine import write
from hub.auth.audit import ActingUser
from office.kit.changes import history
from office.kit.files.content import storage_key
from office.kit.files.tables import attachments, files, uploads
from office.kit.jobs import JobKind, Retry
from office.kit.jobs.tables import jobs
from office.kit.notices import notify
from office.kit.notices.tables import notice
from office.sessions.documents.fulltext.tables import page_terms
from office.sessions.documents.pipeline import erase
from office.sessions.documents.pipeline import jobs as pipeline_jobs
from office.sessions.documents.pipeline.tables import erasures, unfinished
from office.sessions.documents.pipeline.traces import forget_name
from office.sessions.documents.tables import pages
from tests.office.kit.jobs.stored import enqueue_stored
from tests.office.sessions.documents.papers import Papers
from tests.office.sessions.documents.pipeline.mill import Mill, said
from tests.office.sessions.documents.pipeline.samples import pdf_of

NAME, WORD = "phuong an phong thu.pdf", "zebraquoll"


def _uploaded(mill: Mill, content: bytes) -> None:
    """Leave the name where an upload leaves it. It was typed without its suffix."""
    typed = NAME.removesuffix(".pdf")
    texts = dict.fromkeys(("id", "owner", "address", "page", "modified", "kind"), "x")
    with write(mill.office) as connection:
        new = {"name": typed, "size": len(content), "args": {"path": f"a/{typed}"}, "updated_at": 0}
        connection.execute(uploads.insert(), texts | new)
        enqueue_stored(connection, JobKind("other", print), {"name": typed, "list": [NAME, 1]})
        notify(connection, "C1", "jobs.notice_done", 0, link="/", title=f"Nhận tệp {typed}")


def _stored(mill: Mill) -> list[str]:
    return [file.name for file in mill.settings.files_dir.glob("??/*")]


@pytest.mark.slow
@pytest.mark.both_databases
def test_a_stamp_on_a_later_page_erases_all_of_the_file(any_mill: Mill, caplog):
    mill, content = any_mill, pdf_of(f"Kế hoạch {WORD}", "TỐI MẬT\n\nNội dung")
    _uploaded(mill, content)
    made = mill.made(content, NAME)
    assert (made.state, made.name, made.source, made.pdf, made.pages) == (
        "erased",
        "",
        None,
        None,
        0,
    )
    assert (said(made), made.remarks[0]["values"]) == (["secret"], {"page": 2})
    assert not any(mill.rows(table) for table in (pages, page_terms, files, unfinished))
    assert "phong thu" not in str([mill.rows(table) for table in (uploads, jobs, notice)])
    assert [job.kind for job in mill.rows(jobs)] == ["other"]
    assert mill.rows(notice, key="pipeline.secret_found")[0].facts == {"page": 2}
    assert not _stored(mill)
    assert not mill.traces(WORD, "phong thu")
    assert "erased" in caplog.text
    assert "phong thu" not in caplog.text


def test_a_clerk_erases_every_copy_and_nothing_else(mill: Mill):
    papers = Papers(mill.office, mill.settings)
    secret, twin = (papers.rendition([f"Kế hoạch {WORD}", "Trang chung"]) for _ in range(2))
    other, source = papers.rendition(["Trang chung"]), mill.row(secret).source
    attached = {"table_name": "guest", "row_id": "1", "name": "a.pdf", "added_at": 0}
    with papers.change() as tx:
        tx.insert(attachments, file=source, **attached)
    assert mill.traces(WORD)
    for _ in range(2):
        erase(mill.office, mill.settings, secret, ActingUser("C2", "10.0.0.2"))
    assert [said(mill.row(one)) for one in (secret, twin, other)] == [["erased"], ["erased"], []]
    assert not mill.traces(WORD)
    assert mill.rows(files, digest=source)[0].damaged
    assert mill.file(mill.pages(other)[0].picture)
    assert len(mill.rows(erasures)) == 2
    with mill.office.connect() as connection:
        assert history(connection, erasures, 1)[0].actor == "C2"


def test_a_job_finishes_what_a_failing_store_has_left(mill: Mill):
    secret = Papers(mill.office, mill.settings).rendition([WORD])
    file = mill.settings.files_dir / storage_key(mill.row(secret).source)
    file.unlink()
    file.mkdir()  # which can't be deleted as a file
    with pytest.raises(Retry):
        erase(mill.office, mill.settings, secret)
    assert (mill.row(secret).state, mill.pages(secret)) == ("erased", [])
    file.rmdir()
    mill.hurry()
    mill.work()
    assert (_stored(mill), mill.rows(jobs), mill.traces(WORD)) == ([], [], [])


@pytest.mark.slow
def test_a_page_that_was_in_the_making_is_erased_too(mill: Mill, monkeypatch):
    rendition, publish = mill.start(pdf_of(WORD, "hai")), pipeline_jobs.RenditionBuilder._publish

    def just_after_the_clerk(*args):
        erase(mill.office, mill.settings, rendition)
        publish(*args)

    monkeypatch.setattr(pipeline_jobs.RenditionBuilder, "_publish", just_after_the_clerk)
    mill.work()
    assert (mill.row(rendition).state, mill.pages(rendition)) == ("erased", [])
    assert (_stored(mill), mill.traces(WORD)) == ([], [])


@pytest.mark.both_databases
@pytest.mark.parametrize("name", ["phòng thủ.pdf", 'a/b\\c "100%"_.pdf'])
def test_a_name_is_forgotten_however_json_spells_it(office_db, name):
    with write(office_db) as connection:
        for title in (f"Nhận {name}", "Nhận tệp khác"):
            notify(connection, "C1", "jobs.notice_done", 0, link="/", title=title)
        forget_name(connection, name, None)
        left = connection.scalars(select(notice.c.facts).order_by(notice.c.id)).all()
    assert left == [{"title": "Nhận …"}, {"title": "Nhận tệp khác"}]
