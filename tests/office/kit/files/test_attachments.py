"""Uploads, attachments and their jobs through the real pages, on both databases."""

import os
import re
from concurrent.futures import ThreadPoolExecutor

import pytest
from msgspec.structs import force_setattr, replace

from db.engine import write
from hub.auth.service import DAY, Door
from hub.errors import UserError
from office.kit.changes import change
from office.kit.files import maintenance
from office.kit.files.content import storage_key
from office.kit.files.tables import attachments
from office.kit.jobs import Job, enqueue, queue
from office.kit.jobs.tables import jobs
from office.sessions.guests.tables import guests
from tests.hub.auth.hall import ADMIN, SON, THE_HUB
from tests.office.kit.files.sending import GUEST, PDF, TUS, add_guest, announce, patch, post, upload

FILE = f"{GUEST}/files/1"


@pytest.fixture
def clerk(backoffice):
    backoffice.go_to_today()  # the store dates its parts by the machine
    add_guest(backoffice.clerk)
    return backoffice.clerk


def stored(backoffice):
    return list(backoffice.doors.settings.files_dir.glob("*/*"))


def run(backoffice, kind):
    with write(backoffice.office) as connection:
        enqueue(connection, kind)
    backoffice.work()
    return backoffice.rows(jobs, "state")[-1][0]


@pytest.mark.both_databases
def test_an_upload_goes_on_where_it_stopped_and_is_attached_once(backoffice, clerk):
    content, half = PDF + os.urandom(3 << 20), 2 << 20
    address = announce(clerk, len(content), "a&b.docx").headers["location"]
    with ThreadPoolExecutor(3) as pool:  # a request that was thought lost, and its repetitions
        answers = pool.map(lambda _: patch(clerk, address, 0, content[:half]), range(3))
    assert sorted(answer.status_code for answer in answers) == [204, 409, 409]
    assert "Mới gửi được 66 %" in clerk.open(GUEST).text
    assert announce(clerk, len(content), "a&b.docx").headers["location"] == address
    assert clerk.browser.head(address, headers=TUS).headers["upload-offset"] == str(half)
    patch(clerk, address, half, content[half:])
    clerk.open(GUEST)
    for act, worked in (("stop", 0), ("resume", 1)):
        assert clerk.follow(clerk.send("/office/jobs/1", act=act)) == GUEST
        assert backoffice.work() == worked
    with write(backoffice.office) as connection:  # as after a kill just before the job's end
        connection.execute(jobs.update().values(state="running", due_at=0))
    backoffice.work()
    assert backoffice.rows(jobs, "state") == [("done",)]
    assert clerk.open(GUEST).text.count(">a&amp;b.docx.pdf</a>") == 1
    answer = clerk.browser.get(FILE)
    assert (answer.content, answer.headers["content-type"]) == (content, "application/pdf")


def test_the_history_tells_who_attached_and_removed_a_file(backoffice, clerk):
    upload(clerk)
    backoffice.work()
    clerk.open(GUEST)
    clerk.follow(clerk.send(FILE, act="remove"))
    story = re.sub(r"<[^>]+>|\s+", " ", clerk.page.partition('class="in story"')[2])
    assert re.search(r" gỡ +Tệp: +Giấy mời.* đính kèm +Tệp: +Giấy mời.* ghi vào sổ", story)


@pytest.mark.slow
def test_what_cannot_be_taken_is_refused_with_its_reason(backoffice, clerk):
    sizes = (0, "x", -1, 2 << 30)
    assert [announce(clerk, size).status_code for size in sizes] == [400, 400, 400, 413]
    address = announce(clerk, 3).headers["location"]
    assert [patch(clerk, address, at, b"1234").status_code for at in (0, 1, "x")] == [413, 409, 400]
    assert clerk.browser.head(address).status_code == 412
    assert clerk.browser.patch(address, headers=TUS).status_code == 415
    assert [clerk.browser.delete(address, headers=TUS).status_code for _ in "12"] == [204, 404]
    upload(clerk, b"<html></html>", "a.docx")
    backoffice.work()
    assert "không phải văn bản" in clerk.open(GUEST).text
    assert 'value="resume"' not in clerk.page
    clerk.follow(clerk.send("/office/jobs/1", act="dismiss"))
    assert "a.docx" not in clerk.page
    force_setattr(backoffice.doors.settings, "files_spare_mb", 10**12)
    assert "hết chỗ" in announce(clerk, 3).text


@pytest.mark.slow
def test_files_uploads_and_jobs_of_others_do_not_exist(backoffice, clerk):
    (member,) = backoffice.committee(SON)
    add_guest(member)
    upload(clerk)
    assert post(member, "/office/jobs/1", act="stop").status_code == 404
    assert "Giấy mời" not in member.open("/office/jobs").text
    assert "Giấy mời" in clerk.open("/office/jobs").text
    assert "Giấy mời" in clerk.open("/office").text.split("Máy đang làm")[1]
    assert "chờ người khác" not in clerk.page.casefold()
    backoffice.work()
    for path in (FILE, "/office/guests/2/files/1", f"{GUEST}/files/{10**30}"):
        assert member.open(path).status_code == post(member, path, act="remove").status_code == 404
    assert announce(member, 3).status_code == 404
    address = announce(clerk, 3).headers["location"]
    assert patch(member, address, 0, b"123").status_code == 404
    assert patch(backoffice.guest(), address, 0, b"123").status_code == 303
    for act, status in (("remove", 404), ("restore", 200)):
        post(clerk, FILE, act=act)
        assert clerk.open(FILE).status_code == status


@pytest.mark.slow
def test_damage_is_found_and_mended_by_the_same_file(backoffice, clerk):
    upload(clerk)
    assert run(backoffice, maintenance.CHECK) == "done"
    (file,) = stored(backoffice)
    file.write_bytes(PDF[::-1])
    assert run(backoffice, maintenance.CHECK) == "refused"
    assert "bị hỏng" in clerk.open(GUEST).text
    administrator = backoffice.signed_in(ADMIN, Door.DESK)
    assert "1 trong 1 tệp" in administrator.open("/office/jobs/server").text
    file.unlink()
    assert "Không thấy tệp" in clerk.open(FILE).text
    upload(clerk)
    backoffice.work()
    assert "bị hỏng" not in clerk.open(GUEST).text
    assert (clerk.open(FILE).content, backoffice.rows(attachments, "id")) == (PDF, [(1,)])


@pytest.mark.slow
def test_the_clean_up_takes_only_what_nothing_has_needed_for_long(backoffice, clerk, monkeypatch):
    def left_on(day):
        monkeypatch.setattr(queue, "queue_time", lambda _: backoffice.now + day * DAY)
        assert run(backoffice, maintenance.CLEAN_UP) == "done"
        return len(backoffice.rows(attachments, "id")), len(stored(backoffice))

    for content, name in ((PDF + b"other", "a.pdf"), (PDF, "b.pdf"), (PDF, "c.pdf")):
        upload(clerk, content, name)
    patch(clerk, announce(clerk, 9).headers["location"], 0, b"half")
    backoffice.work()
    for number in (1, 2):
        post(clerk, f"{GUEST}/files/{number}", act="remove")
    assert [left_on(day) for day in (2, 29, 31, 60, 62)] == [(3, 3), (3, 2), (1, 2), (1, 2), (1, 1)]
    with change(backoffice.office, THE_HUB, backoffice.now + 60 * DAY) as tx:
        tx.delete(guests, 1)
    assert [left_on(day) for day in (89, 91, 120, 122)] == [(1, 1), (0, 1), (0, 1), (0, 0)]


@pytest.mark.slow
def test_a_resumed_check_skips_no_file_although_another_has_gone(backoffice, clerk):
    def interrupt(done, _total):
        reached.append(done)
        if len(reached) == 2:
            raise InterruptedError

    settings, reached = backoffice.doors.settings, []
    for name in ("a.pdf", "b.pdf"):
        upload(clerk, PDF + name.encode(), name)
    backoffice.work()
    first, second = sorted(digest for (digest,) in backoffice.rows(attachments, "file"))
    job = Job(id=1, args={}, owner=None, done=0, now=1, office=backoffice.office,
              settings=settings, progress=interrupt)  # fmt: skip
    with pytest.raises(InterruptedError):
        maintenance.check(job)
    with write(backoffice.office) as connection:
        connection.execute(attachments.delete().filter_by(file=first))
    (settings.files_dir / storage_key(second)).write_bytes(b"damaged")
    with pytest.raises(UserError, match="some_damaged"):
        maintenance.check(replace(job, done=reached[-1]))
