"""What a council did in 0.4.0 opens whole today, and says what it said."""

import csv
import json
import unicodedata
from datetime import date
from functools import partial
from io import BytesIO

import docx
import pyotp
import pytest
from lxml import html
from sqlalchemy import select

from hub.auth import accounts, sign_in
from hub.auth.audit import ActingUser
from hub.auth.service import SECOND, Door
from hub.errors import UserError
from office.casework.letters.identity import Identities
from office.casework.letters.tables import letters
from office.decisions.library.acts import load_acts
from office.kit.files.content import read_stored_file
from office.papers.outgoing.operations import State
from office.sessions.documents.compare.clauses import Place
from office.text.official.document import Paragraph
from office.text.official.word.round_trip import returned_in
from tests.hub.served import at
from tests.office.administration.admin.audit.reading import exported
from tests.office.public.publishing.council import portal_on
from tests.releases import steps
from tests.releases.everyday_helpers import RELEASE, kept
from tests.releases.opening_helpers import (
    assert_rows_survive,
    assert_shown,
    assert_verifies_as_then,
    unpack,
)
from tests.releases.serving import served
from tests.releases.writing.everyday import ADMINISTRATOR, PASSWORD, PHONE_SECRET, STAFF
from tests.releases.writing.kinds import list_kinds
from tests.releases.writing.matters import submit_worded
from tests.releases.writing.word_versions import IN_WORD, MINUTES, TABLE, TYPED
from tests.support.machine import needs

pytestmark = [pytest.mark.no_cover, pytest.mark.timeout(120)]


@pytest.fixture(scope="module")
def manifest():
    return json.loads(kept("manifest.json"))


@pytest.fixture(scope="module")
def office(tmp_path_factory, manifest, bundled):
    """The council, for tests that change nothing which another one reads."""
    data = unpack(RELEASE, "everyday/data", tmp_path_factory.mktemp("everyday"))
    with served(data, manifest["now"]) as office:
        yield office


@pytest.fixture
def own_office(tmp_path, manifest, bundled):
    with served(unpack(RELEASE, "everyday/data", tmp_path), manifest["now"]) as office:
        yield office


def papers_at(manifest, stage):
    return {paper["kind"]: paper for paper in manifest["papers"] if paper["stage"] == stage}


@pytest.mark.slow
def test_every_row_survives_and_verifies_as_it_did_then(manifest, tmp_path, capsys):
    data = unpack(RELEASE, "everyday/data", tmp_path)
    assert_rows_survive(data, manifest["now"])
    assert_verifies_as_then(data, capsys)


@pytest.mark.slow
@needs("pdftotext")
def test_a_draft_from_word_is_shown_and_submitted_with_its_words(own_office, manifest):
    drafts = papers_at(manifest, "draft")
    kinds = {kind.name: kind for kind in list_kinds(own_office)}
    # A petition came in after this report was drafted, and belongs to another round.
    submit = partial(submit_worded, own_office, drafts["petitions/report"]["page"])
    kinds["petitions/report"] = kinds["petitions/report"]._replace(submit=submit)
    assert len(drafts) == 18
    for name, draft in drafts.items():
        assert IN_WORD in own_office.read(draft["page"], draft["reader"]), name
        text = steps.text_of(own_office, steps.submit(own_office, kinds[name]))
        assert IN_WORD in text, name
        assert TYPED not in text, name
        has_table = all(cell in text for row in TABLE for cell in row)
        assert has_table == (name in ("supervision/report", "resolution/normative")), name


@pytest.mark.slow
@needs("pdftotext")
@pytest.mark.parametrize(("stage", "count"), [("waiting", 21), ("issued", 18)])
def test_a_submitted_paper_from_word_keeps_its_words(stage, count, own_office, manifest):
    papers = papers_at(manifest, stage)
    assert len(papers) == count
    for name, paper in papers.items():
        id = paper["paper"]
        assert (own_office.paper(id).state == State.ISSUED) == (stage == "issued"), name
        if stage == "issued":
            assert paper["number"] in own_office.read(f"/office/outgoing/{id}", paper["reader"])
        if name.startswith("letter/"):  # the register has no file of these
            assert IN_WORD in steps.printed_text(own_office, paper["page"]), name
        else:
            assert IN_WORD in steps.text_of(own_office, id), name
            file = read_stored_file(own_office.settings, own_office.paper(id).docx)
            lines = [it.text for it in returned_in(file).blocks if isinstance(it, Paragraph)]
            assert IN_WORD in " ".join(lines), name
        if stage == "waiting":
            steps.sign_in_ink(own_office, id)


def offered_changes(office, content):
    """Upload the minutes, and return the text of each change that the preview offers."""
    page = f"{MINUTES}/word"
    office.clerk.open(page)
    office.clerk.hand_in(page, "bien-ban.docx", content).raise_for_status()
    ticks = html.fromstring(office.clerk.page).xpath("//input[@name='take']")
    return [tick.xpath("string(ancestor::*[self::li or self::tr][1])") for tick in ticks]


def test_minutes_that_were_downloaded_before_the_upgrade_come_back_by_their_marks(office):
    content = kept("minutes.docx")
    lines = [block for block in returned_in(content).blocks if isinstance(block, Paragraph)]
    assert all(line.key for line in lines)
    assert offered_changes(office, content) == []

    file = docx.Document(BytesIO(content))
    [node] = (node for node in file.element.body.xpath(".//w:t") if IN_WORD in node.text)
    node.text = "Không ai có ý kiến khác"
    file.save(edited := BytesIO())
    [change] = offered_changes(office, edited.getvalue())
    assert "Không ai có ý kiến khác" in change


def test_a_paper_that_was_downloaded_before_the_upgrade_is_read_with_its_table():
    returned = returned_in(kept("report.docx"))
    [table] = (block for block in returned.blocks if not isinstance(block, Paragraph))
    assert [row for row in (table.heads, *table.rows) if row] == list(TABLE)
    assert returned.blocks[-1].text == IN_WORD


def test_the_audit_log_has_every_entry_that_the_release_exported(office):
    then = list(csv.reader(kept("audit.csv").decode("utf-8-sig").splitlines(keepends=True)))[1:]
    today = {row[0]: row for row in exported(office.visitor(ADMINISTRATOR))}
    assert len(then) == 601
    # That release showed a unit's latest name also in the entries from before it was renamed.
    old, new = "đơn vị: – → Sở Y tế\n", "đơn vị: – → Sở Y tế và Dân số\n"
    assert any(new in row[5] for row in then)
    assert [today.get(row[0]) for row in then] == [
        [cell.replace(new, old) for cell in row] for row in then
    ]


def test_the_entries_of_that_release_keep_their_names_after_a_renaming(own_office):
    administrator = own_office.visitor(ADMINISTRATOR)
    before = exported(administrator, person="hue")
    renamed = accounts.NewAccount(person="hue", name="Người Khác")
    accounts.enrol(own_office.app.doors, [renamed], ActingUser("lan", ""), own_office.now)
    assert [
        row for row in exported(administrator, person="hue") if row[3] != "Đổi tên tài khoản"
    ] == before


def test_the_audit_log_finds_people_and_units_that_were_renamed(office):
    administrator = office.visitor(ADMINISTRATOR)
    rows = exported(administrator, person="hue")
    created = [row for row in rows if row[3] == "Tạo tài khoản"]
    assert [("(qt01)" in row[2], "(hue)" in row[4]) for row in created] == [(True, True)]
    assert exported(administrator, action="unit")[0][5] == "tên: Sở Y tế → Sở Y tế và Dân số"


@pytest.mark.parametrize("stored", STAFF)
@pytest.mark.parametrize("form", STAFF)
def test_a_password_with_accents_works_in_either_form(stored, form, own_office):
    login, auth, now = STAFF[stored][0], own_office.app.doors, own_office.now
    code, client = pyotp.TOTP(PHONE_SECRET).at(now // SECOND), at(login, Door.DESK)
    with pytest.raises(UserError, match="wrong_password"):
        sign_in.by_password(auth, login, "Duong ve Hue 2027!", code, client, now)
    typed = unicodedata.normalize(form, PASSWORD)
    assert sign_in.by_password(auth, login, typed, code, client, now).session.person == login


def test_imported_tasks_and_letters_keep_their_states_and_days(office, manifest):
    task = office.read(f"/office/tasks/{manifest['tasks'][1]}")
    for words in ("Xây kè", "30/09/2026 Hạn ban đầu", "10/12/2026 Hạn", "một phần: Còn 300 m"):
        assert words in task
    complaint, denunciation, _ = (
        office.read(f"/office/letters/{id}") for id in manifest["letters"]
    )
    for words in ("Đỗ Văn Hoẵngkhuýp", "Số trong sổ cũ 1/ĐT", "45/PC-HĐND ngày 04/09/2026"):
        assert words in complaint
    assert "Đã trả lời, chờ đánh giá" in denunciation
    assert "Quyễnhoắc" not in denunciation


def test_masked_letters_stay_masked_and_keep_their_sealed_original(office, manifest):
    summaries = {
        "denunciation": "bị rút ruột. […] khai tài sản sai, ông […] đã hỏi […] an xã.",
        "complaint": "Ông […] khiếu nại Sở Tài chính về […] sản bị thu hồi.",
        "sealed": "[…] khai tài sản ở […] trình kè chưa đúng.",
    }
    for name, summary in summaries.items():
        assert summary in office.read(f"/office/letters/{manifest[name]}")
    assert "Đình Công" not in office.read(f"/office/letters/{manifest['sealed']}")
    with office.office.connect() as connection:
        writer = connection.scalar(select(letters.c.writer).filter_by(id=manifest["sealed"]))
        assert Identities(connection, office.settings).originals(writer) == [
            "Công khai tài sản ở […] trình kè chưa đúng.",
            "Công trình kè bị rút ruột. Công khai tài sản sai, ông […] đã hỏi […] an xã.",
        ]


def test_an_erased_sender_stays_out_of_the_published_answer(office, manifest):
    answer = "Sở Tài chính đã gặp ông […]. Cầu thuộc […] sản công, đã sửa như ông […] đề nghị."
    assert answer in office.read(f"/office/petitions/{manifest['erased']['petition']}")
    with portal_on(office.office, office.settings, office.now) as citizen:
        assert_shown(citizen, {f"/petitions/{manifest['erased']['code']}": answer})


def test_published_votes_keep_their_figures(office):
    with portal_on(office.office, office.settings, office.now) as citizen:
        assert_shown(
            citizen,
            {
                "/sessions/1/votes": "16 lần biểu quyết",
                "/sessions/1/votes/27": "Cần 43/85, có 67.",
                "/sessions/1/votes/306": "Cần 43/85, có 77.",
            },
        )


def test_the_parts_of_an_act_keep_their_own_dates(office, manifest):
    def statuses(day):
        with office.office.connect() as connection:
            [act] = load_acts(connection, [manifest["act"]], day).values()
        return [act.force(Place(article), 0).status for article in "123"]

    assert statuses(date(2026, 12, 31)) == ["in_force", "not_yet", "in_force"]
    assert statuses(date(2030, 1, 1)) == ["in_force", "in_force", "expired"]
    assert "01/01/2030" in office.read(f"/office/library/{manifest['act']}")
