"""What a citizen gets of a document that is blacked out, signed, or from an earlier release."""

import re
from io import BytesIO

import docx
import pytest
from docx.oxml import OxmlElement

from db.engine import write
from office.kit.files.content import read_stored_file, storage_key
from office.kit.files.store import open_store
from office.kit.jobs import enqueue
from office.public.publishing.audit import AUDIT
from office.public.publishing.sessions.jobs import PREPARE
from office.public.publishing.sessions.outdated_files import PATH as LIST
from office.sessions.documents.dossiers.paths import public_copy_path
from office.sessions.documents.operations import issue
from office.sessions.documents.pipeline import erase
from office.sessions.documents.pipeline.queue import RENDER
from office.sessions.documents.redaction.copies import MAKE_COPY
from office.sessions.documents.redaction.outbound import outbound_file, outbound_original
from office.sessions.documents.redaction.tables import audits, public_copies
from tests.office.public.publishing.council import PAGE, PREVIEW
from tests.office.sessions.documents.dossiers.sittings import work_off
from tests.office.sessions.documents.pipeline.mill import Mill
from tests.office.sessions.documents.redaction.files import (
    BOX,
    SECRET,
    all_of,
    build,
    everything_in,
    images_in,
    lightest_in_area,
    line,
    set_author,
    sign,
    text_of,
    with_photo,
)
from tests.office.sessions.documents.redaction.importing import (
    issue_file,
    issue_uncleaned,
    rendition_of,
)
from tests.support.machine import require

pytestmark = [pytest.mark.slow, pytest.mark.no_cover]


@pytest.fixture(autouse=True)
def in_vietnamese(council):
    council.clerk.browser.cookies["nt-language"] = "vi"


def publish(council, *versions):
    seen = council.previews(document=[str(one) for one in versions])
    assert council.publishes(seen).status_code == 303


def public_pdf(council, version, query=""):
    answer = council.reads(f"/sessions/1/documents/{version}{query}")
    assert answer.status_code == 200
    return answer.content


def decide(council, version, **fields):
    council.clerk.open(public_copy_path(version))
    return council.clerk.fill_in(f"{public_copy_path(version)}?page=1", **fields)


def test_a_passage_blacked_out_after_publishing_leaves_every_version(council):
    papers, clerk = council.papers, council.clerk
    cleaned_on_upload = line(f"{SECRET} con lai") + line("white", "1 g", y=300)
    version = issue_file(papers, build(cleaned_on_upload, line(), line("Ket luan")))
    publish(council, version)
    assert SECRET in council.reads("/search?q=con+lai").text
    assert f"/documents/{version}#page=3" in council.reads("/search?q=ket+luan+the+nao").text
    assert "#page=" not in council.reads("/search?q=white").text
    stale = council.previews(document=str(version), names=None)
    assert "Không thấy cụm từ" in decide(council, version, act="phrase", phrase="Lan").text
    assert decide(council, version, act="phrase", phrase=SECRET.upper()).status_code == 303
    assert council.publishes(stale).status_code == 400
    assert council.reads(f"/sessions/1/documents/{version}").status_code == 404
    assert SECRET not in council.reads("/search?q=con+lai").text

    work_off(papers, MAKE_COPY)
    copy = public_pdf(council, version)
    assert SECRET.encode() not in everything_in(copy)
    assert SECRET not in council.reads("/search?q=con+lai").text
    assert [lightest_in_area(one) < 16 for one in images_in(copy)] == [True, True]
    assert [text_of(copy).count(it) for it in ("BẢN SAO", "con lai", "Ket luan")] == [3, 1, 1]
    publish(council, version)
    assert public_pdf(council, version, "?version=1") == copy
    clerk.open(public_copy_path(version))
    decide(council, version, remove=re.search(r'name="remove" value="([^"]+)', clerk.page)[1])
    work_off(papers, MAKE_COPY)
    assert public_pdf(council, version) == copy  # what it uncovers has not been reviewed
    assert "Tài liệu cần xem lại" not in clerk.open(LIST).text
    rendition = rendition_of(papers, version)
    assert SECRET in text_of(read_stored_file(papers.settings, rendition.pdf))  # for the delegates

    [row] = Mill(papers.office, papers.settings).rows(public_copies)
    erase(papers.office, papers.settings, rendition.id)
    assert not (open_store(papers.settings).root / storage_key(row.file)).exists()


def test_a_signed_file_goes_out_as_a_marked_copy_only_if_it_hides_something(council):
    hiding, named = build(f"{line()} {BOX} f", edit=sign), build("", edit=all_of(sign, set_author))
    first, second = (issue_file(council.papers, one) for one in (hiding, named))
    page = council.clerk.open(PAGE).text
    assert "làm hỏng chữ ký số" in page
    assert "kể cả tên tác giả" in page
    publish(council, first, second)
    copies = [public_pdf(council, first)]
    assert public_pdf(council, second) == named

    decide(council, first, act="original")
    decide(council, second, act="make")
    work_off(council.papers, MAKE_COPY)
    publish(council, first, second)
    assert public_pdf(council, first) == copies[0]
    for copy in (*copies, public_pdf(council, second)):
        assert "BẢN SAO" in text_of(copy)
        assert SECRET.encode() not in everything_in(copy)
        assert b"ByteRange" not in everything_in(copy)


def with_tracked_deletion():
    document = docx.Document()
    deletion, run, text = map(OxmlElement, ("w:del", "w:r", "w:delText"))
    deletion.set(docx.oxml.ns.qn("w:author"), "A")
    text.text = "80"
    run.append(text)
    deletion.append(run)
    document.add_paragraph("50")._p.insert(0, deletion)
    document.save(content := BytesIO())
    return content.getvalue()


def test_published_documents_are_checked_after_the_upgrade(council):
    require("bubblewrap", "libreoffice")
    papers, clerk = council.papers, council.clerk
    old = [
        issue_uncleaned(papers, build(f"{line()} {BOX} f"), "Có vạch đen"),
        issue_uncleaned(papers, build(line("8050")), "Có sửa đổi", with_tracked_deletion()),
        issue_uncleaned(papers, build("", edit=set_author), "Có tác giả"),
        issue_uncleaned(papers, build(""), "Bình thường"),
    ]
    publish(council, *old)
    before = [rendition_of(papers, one) for one in old]
    with write(papers.office) as connection:
        connection.execute(
            audits.insert(), [{"rendition": it.id, "checked": False} for it in before]
        )
        enqueue(connection, AUDIT)
    work_off(papers, AUDIT)
    listed = clerk.open(LIST).text
    for words in ("Có vạch đen", "Trang 1 có chữ", "Có sửa đổi", "Track Changes"):
        assert words in listed
    assert not [title for title in ("Bình thường", "Có tác giả") if title in listed]
    assert SECRET.encode() not in everything_in(public_pdf(council, old[2]))
    assert "2 tài liệu còn nội dung ẩn" in clerk.open("/office").text
    after = [rendition_of(papers, one) for one in old]
    assert [(it.source, it.pdf) for it in after] == [(it.source, it.pdf) for it in before]

    clerk.open(PAGE)
    clerk.fill_in(PAGE, document=str(old[0]))
    work_off(papers, PREPARE)
    assert "“Có vạch đen” còn nội dung ẩn" in clerk.open(PREVIEW).text

    clerk.open(public_copy_path(old[0]))
    clerk.fill_in(f"{public_copy_path(old[0])}/again")
    work_off(papers, RENDER)
    with papers.change() as tx:
        issue(tx, cleaned := old[-1] + 1)
    publish(council, cleaned, old[2])
    assert council.reads(f"/sessions/1/documents/{old[0]}?version=1").status_code == 404
    for version in (cleaned, old[2]):
        assert SECRET.encode() not in everything_in(public_pdf(council, version))


def test_no_camera_note_reaches_the_portal_whenever_it_was_published(council):
    papers, shown = council.papers, "q 200 0 0 200 100 300 cm /Photo Do Q "
    versions = [
        issue_file(papers, build(shown, edit=with_photo())),
        issue_file(papers, build(shown, edit=all_of(with_photo(), sign))),
        issue_uncleaned(papers, build(shown + line("cu"), edit=with_photo()), "Bản cũ"),
    ]
    publish(council, *versions)
    copies = [public_pdf(council, version) for version in versions]
    assert [SECRET.encode() in copy for copy in copies] == [False] * 3
    assert ["BẢN SAO" in text_of(copy) for copy in copies] == [False, True, False]
    assert [[one.size for one in images_in(copy)] for copy in copies] == [[(96, 96)]] * 3

    signed, old = (rendition_of(papers, version) for version in versions[1:])
    assert outbound_original(papers.office, papers.settings, signed.source) == signed.source
    copy = outbound_file(papers.office, papers.settings, old.pdf)
    erase(papers.office, papers.settings, old.id)
    assert not (open_store(papers.settings).root / storage_key(copy)).exists()


def test_an_id_number_in_a_document_is_confirmed_or_blacked_out_first(council):
    version = issue_file(council.papers, build("", line("So CCCD 001085012345")))
    assert council.publishes(council.previews(document=str(version))).status_code == 400
    assert "<mark>CCCD 001085012345</mark>" in council.clerk.open(PREVIEW).text
    assert f"{public_copy_path(version)}?page=2" in council.clerk.page
    token = re.search(r'name="confirmed" value="(\w+)"', council.clerk.page)[1]
    seen = council.previews(document=str(version))
    assert council.publishes(seen, confirmed=token).status_code == 303

    decide(council, version, act="phrase", phrase="001085012345")
    publish(council, version)
