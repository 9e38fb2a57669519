"""The import page: its queue and its review list."""

from io import BytesIO

import pytest

from hub import settings
from hub.meeting.base import SECOND
from hub.vote_signal import POLL_SECONDS, clear_vote_signal, signal_vote
from office.decisions.library.act_import import jobs, operations, review
from office.decisions.library.act_import.rules import unpack
from office.decisions.library.act_import.tables import queued_files
from office.decisions.record.life.tables import entered, links
from office.kit.database.verify import needed_files
from office.kit.jobs import Retry
from office.kit.jobs.kinds import Interrupted
from office.kit.jobs.queue import LEASE
from office.sessions.documents.intake.archives import MOST_FILES, UploadedFile
from tests.office.decisions.library.act_import.helpers import (
    count_stored,
    decide,
    imported,
    post,
    states,
    upload,
)
from tests.office.decisions.library.act_import.samples import REPEAL, resolution, zip_of

THREE = {f"{name}.txt": resolution(number) for number, name in enumerate("abc", 11)}


def test_an_archive_may_hold_more_files_than_a_sessions_papers(tmp_path):
    content = zip_of({f"{number}.txt": "a" for number in range(MOST_FILES + 1)})
    whole = UploadedFile("", "all.zip", len(content), BytesIO(content))
    assert next(unpack(settings.load(tmp_path, files_spare_mb=0), whole)).name == "0.txt"


@pytest.mark.parametrize(("answer", "left"), [("release", ["imported"]), ("erase", [])])
def test_a_doubtful_secrecy_mark_waits_for_the_uploader(backoffice, answer, left):
    page = imported(backoffice, {"a.txt": f"{resolution(11)}\nCHÈ\nMẬT\nGẠO"})
    assert (states(backoffice), 'id="release-1"' in page) == (["failed"], True)
    with backoffice.office.connect() as connection:
        assert not needed_files(connection)
    post(backoffice, "queue", **{answer: "1"})
    backoffice.work()
    assert (states(backoffice), count_stored(backoffice)) == (left, len(left))


def test_the_import_waits_for_a_vote_and_says_so(backoffice):
    data_dir = backoffice.doors.settings.data_dir
    upload(backoffice, THREE)
    signal_vote(data_dir)
    assert "Đang chờ biểu quyết xong" in imported(backoffice, {"d.txt": resolution(14)})
    assert states(backoffice) == ["waiting"] * 3
    clear_vote_signal(data_dir)
    backoffice.now += POLL_SECONDS * SECOND
    backoffice.work()
    assert states(backoffice) == ["imported"] * 4


def test_failures_are_named_but_a_secret_file_leaves_not_even_its_name(backoffice):
    assert post(backoffice, "uploads", name="a.txt", size=9).status_code == 400  # undeclared
    post(backoffice, "uploads", name="rỗng.txt", size=0, declared="yes")
    page = imported(backoffice, {"hỏng.pdf": "x", "xyzzy.txt": "TỐI MẬT\nA", **THREE})
    assert all(
        words in page for words in ("rỗng.txt", "acts/hỏng.pdf", "Tệp có dấu chỉ độ mật nên")
    )
    assert "xyzzy" not in str(backoffice.rows(queued_files, "path", "error"))
    assert count_stored(backoffice) == 3
    assert "3 tệp không nhập được" in backoffice.clerk.open("/office").text
    post(backoffice, "queue", act="dismiss")
    assert states(backoffice) == ["imported"] * 3


@pytest.mark.parametrize(("action", "count"), [("resume", 3), ("cancel", 0)])
def test_a_paused_import_is_resumed_or_cancelled(backoffice, action, count):
    upload(backoffice, THREE)
    post(backoffice, "queue", act="pause")
    backoffice.work()
    assert states(backoffice) == ["waiting"] * 3
    post(backoffice, "queue", act=action)
    backoffice.work()
    assert len(backoffice.rows(entered, "id")) == count_stored(backoffice) == count


def test_a_file_that_kills_the_worker_stops_no_other(backoffice, monkeypatch):
    extract = operations.extract

    def die_at_b(settings, file, name, *more):
        if name == "b.txt":
            raise Interrupted  # leaves the job leased, as a killed worker does
        return extract(settings, file, name, *more)

    monkeypatch.setattr(operations, "extract", die_at_b)
    imported(backoffice, THREE)
    assert states(backoffice) == ["imported", "waiting", "waiting"]
    for _ in range(jobs.MAX_ATTEMPTS):
        backoffice.now += LEASE + SECOND
        backoffice.work()
    assert states(backoffice) == ["imported", "failed", "imported"]


def test_files_wait_for_the_virus_scanner(backoffice, monkeypatch):
    def silent(*_):
        raise Retry("pipeline.scanner_away")

    with monkeypatch.context() as patched:
        patched.setattr(operations.viruses, "scan", silent)
        assert "ClamAV" in imported(backoffice, THREE)
    backoffice.now += LEASE
    backoffice.work()
    assert states(backoffice) == ["imported"] * 3


def test_one_button_confirms_only_the_clear_acts_that_the_page_counted(backoffice, monkeypatch):
    monkeypatch.setattr(review, "BATCH_SIZE", 1)
    page = imported(backoffice, {**THREE, "d.txt": resolution(None, "Chi hội nghị.")})
    imported(backoffice, {"later.txt": resolution(20)})
    backoffice.clerk.page = page
    decide(backoffice, act="clear", acts=["4"])
    backoffice.work()
    assert backoffice.rows(entered, "checked") == [(True,)] * 3 + [(False,)] * 2


def test_a_wrong_row_holds_up_no_other(backoffice):
    imported(backoffice, {f"{name}.txt": resolution(None, f"Chi {name}.") for name in "abcd"})
    typed = {"n1-notation": "7/2024/nq-hdnd", "n2-day": "31/02/2024"}
    answer = decide(backoffice, act="confirm", acts=["1", "2", "3"], shown=list("1234"), **typed)
    assert 'value="31/02/2024"' in answer.text
    expected = [("07/2024/NQ-HĐND", True), ("", False), ("", True), ("", False)]
    assert backoffice.rows(entered, "notation", "checked") == expected
    decide(backoffice, act="remove", acts=["1", "2"])
    assert backoffice.rows(entered, "id") == [(1,), (3,), (4,)]  # a checked act stays


@pytest.mark.parametrize(("action", "state"), [("confirm", "confirmed"), ("remove", "rejected")])
def test_relations_are_decided_with_their_passage(backoffice, action, state):
    repeals = {"b.txt": resolution(12, REPEAL), "c.txt": resolution(13, REPEAL)}
    assert REPEAL[:-1] in imported(backoffice, THREE | repeals)
    decide(backoffice, act=action, relations=["1"])
    assert backoffice.rows(links, "state") == [(state,), ("proposed",)]


def test_an_act_with_the_cited_number_is_offered_although_it_does_not_fit(backoffice):
    repeal = resolution(12, REPEAL.replace("tỉnh.", "tỉnh Sơn La."))
    page = imported(backoffice, {"a.txt": resolution(11), "b.txt": repeal})
    assert '<option value="n1">' in page
    assert "Thư viện chưa có" not in page
    decide(backoffice, act="confirm", relations=["1"], **{"target-1": "n1"})
    assert backoffice.rows(links, "target") == [("n1",)]


def test_a_file_that_is_no_act_must_be_corrected_or_removed(backoffice):
    imported(backoffice, {"a.md": "Read me first.", "b.md": "Mức thu phí chợ."})
    both = {"acts": ["1", "2"], "shown": ["1", "2"], "n2-notation": "7/2024/NQ-HĐND"}
    assert "có vẻ không phải là văn bản" in decide(backoffice, act="confirm", **both).text
    assert backoffice.rows(entered, "checked") == [(False,), (True,)]
    decide(backoffice, act="remove", acts=["1"])
    assert backoffice.rows(entered, "id") == [(2,)]


def test_a_new_drop_counts_from_zero_and_still_names_earlier_failures(backoffice):
    imported(backoffice, {"hỏng.pdf": "x", "a.txt": resolution(11)})
    assert "3 trong 3 tệp" in imported(backoffice, {"b.txt": resolution(12)}, position=1)
    page = imported(backoffice, {"c.txt": resolution(13)}, position=0)
    assert "1 trong 1 tệp" in page
    assert "hỏng.pdf" in page


def test_the_review_names_where_the_numbers_of_articles_skip(backoffice):
    page = imported(backoffice, {"a.txt": resolution(11).replace("Điều 2.", "Điều 4.")})
    assert "Số điều bị nhảy cóc" in page
    assert "Điều 4 đứng ngay sau Điều 1." in page
