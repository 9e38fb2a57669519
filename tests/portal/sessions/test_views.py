"""A citizen reads a session: agenda, papers, speeches and questioning."""

from datetime import timedelta
from io import BytesIO
from zipfile import ZipFile

import pytest
from msgspec.structs import replace

from db.engine import write
from hub.meeting.kinds import ItemStage, Stage
from office.decisions.record.transcripts.tables import passages
from office.kit.files.content import read_stored_file, storage_key
from office.kit.files.store import open_store
from office.public.publishing import editions
from office.public.publishing.sessions.public import SESSIONS
from tests.office.public.publishing.published import ASKED, DOCUMENT, PROMISED


def test_links_lead_from_the_list_to_everything_until_it_is_withdrawn(reader):
    session, seen, waiting = reader.session, set(), {"/sessions"}
    while waiting:
        seen.add(path := waiting.pop())
        assert reader.status(path) == 200, path
        links = reader.all("//main//a[starts-with(@href, '/sessions/')]/@href")
        waiting |= {it.partition("#")[0] for it in links} - seen
    assert {it.path for it in (*session.documents, *session.speeches, *session.votes)} <= seen
    with reader.street.change() as tx:
        editions.withdraw(tx, SESSIONS, "1")
    assert {reader.status(it) for it in seen - {"/sessions"}} == {404}
    assert "Chưa có kỳ họp" in reader.read("/sessions")


@pytest.mark.both_databases
def test_documents_come_singly_and_packed_and_sound_in_ranges(reader):
    session, get = reader.session, reader.guest.browser.get
    paper, speech = session.documents[0], session.speeches[0]
    settings = reader.street.house.doors.settings
    reader.publish(documents=(paper, replace(paper, id=99, title="Số 1/2026")))
    assert get(paper.path).content == read_stored_file(settings, paper.file)
    packed = ZipFile(BytesIO(get("/sessions/1/documents.zip").content))
    assert packed.namelist() == [f"001 {DOCUMENT}.pdf", "002 Số 1-2026.pdf"]
    assert set(map(packed.read, packed.namelist())) == {read_stored_file(settings, paper.file)}
    heard = get(f"{speech.path}.mp3", headers={"range": "bytes=5-24"})
    assert (heard.status_code, heard.content) == (
        206,
        read_stored_file(settings, speech.clip)[5:25],
    )
    (open_store(settings).root / storage_key(paper.file)).unlink()
    assert get(paper.path).status_code == get("/sessions/1/documents.zip").status_code == 503


@pytest.mark.slow
def test_a_version_shows_from_its_hour_and_keeps_its_reader(reader):
    house, speech = reader.street.house, reader.session.speeches[0]
    longer = f"{speech.text} Đã <b>sửa"
    with write(house.office) as connection:
        connection.execute(passages.update().filter_by(text=speech.text).values(text=longer))
    reader.publish(house.now + 1000, speeches=(replace(speech, text=longer, clip=""),))
    assert speech.text in reader.read(speech.path)
    assert "Đã <b>sửa" not in reader.read(speech.path)
    assert "chưa soát" in reader.guest.page
    for wrong in ("1?version=2", "1?version=x", "2", "x", "1/votes/0", "1/documents?item=mat"):
        assert reader.status(f"/sessions/{wrong}") == 404, wrong
    house.now += 1000
    assert "Đã <b>sửa" in reader.read(speech.path)
    assert reader.status(f"{speech.path}.mp3") == 404
    assert "đã có bản mới hơn" in reader.read("/sessions/1/speeches?version=1")
    assert speech.text in reader.read(reader.all("//a[contains(@href, '#text')]/@href")[0])


def test_an_item_shows_its_state_and_an_older_edition_its_stage(reader):
    item = replace(reader.session.agenda[0], stage=ItemStage.FINISHED, vote="")
    agenda = replace(item, id="new", state="unfinished"), replace(item, id="old", state="")
    reader.publish(agenda=agenda)
    assert reader.read("/sessions/1", "//*[@id='item-new']").endswith("chưa xem xét xong")
    assert reader.part("//*[@id='item-old']").endswith("đã xong")


def test_the_agenda_folds_around_the_item_under_way(reader):
    assert "Thông qua nghị quyết" in reader.read("/sessions/1", "//*[@id='item-nq']")
    agenda = [replace(reader.session.agenda[0], id=f"i{n}", place=n) for n in range(1, 13)]
    agenda[5] = replace(agenda[5], stage=ItemStage.UNDER_WAY)
    reader.publish(agenda=tuple(agenda), stage=Stage.OPEN)
    assert reader.read("/sessions/1", "//*[@id='agenda']//summary") == "4 mục trước Còn 3 mục"
    assert reader.part("//*[@id='agenda']/ul/li/b") == "5 6 7 8 9"
    assert "đang họp" not in reader.part("//main")  # the feed has not said so


@pytest.mark.slow
@pytest.mark.both_databases
def test_question_answer_and_promise_are_one_row_and_are_found(reader):
    question = reader.session.questions[0]
    row = f"//*[@id='question-{question.id}']"
    said = reader.read(question.path, row)
    assert all(it in said for it in (ASKED, "Tôi chịu trách nhiệm", "Hạn 30/10/2027"))
    assert reader.part(f"{row}//q") == PROMISED
    reader.read("/search?q=ven+song")
    assert {question.path, f"/sessions/1/speeches/{question.asked[0]}"} <= {*reader.all("//@href")}
    later = replace(question, answered=(), in_writing=True, due="2026-12-28", partly_private=False)
    reader.publish(questions=(later,), promises=())
    assert "văn bản. Hạn 28/12/2026. Lời hứa Không có lời hứa" in reader.read(question.path, row)


@pytest.mark.slow
def test_the_home_page_names_the_next_session_until_its_day_is_over(reader):
    day = reader.street.today + timedelta(days=3)
    reader.publish(starts="2020-07-14", ends="2020-07-16")
    reader.publish(id=2, stage=Stage.PLANNED, starts=str(day), ends="", sittings=())
    assert "14–16/7/2020 2 nội dung được thông qua" in reader.read("/")
    reader.street.pass_days(3)
    assert reader.read("/", "//h1").endswith(f" {day.day}/{day.month}")
    reader.street.pass_days(1)
    assert reader.read("/", "//h1") == "Chưa có lịch kỳ họp tới"


@pytest.mark.slow
def test_an_answer_in_private_is_counted_and_nothing_is_said_of_its_promises(reader):
    question = reader.session.questions[0]
    for private in ({"answered": (), "answered_in_private": True}, {"partly_private": True}):
        reader.publish(questions=(replace(question, **private),), promises=())
        said = reader.read(question.path)
        assert "1 đã trả lời tại chỗ" in said
        assert "Không có lời hứa" not in said
