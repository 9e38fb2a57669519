"""The real session from its import to a signed archive, by sockets, pages and commands."""

import asyncio
import json
import shutil
from pathlib import Path

import pytest

from hub.auth import accounts
from hub.auth.audit import ActingUser
from hub.catalogue import text
from hub.meeting.people import Role
from tests.hub.real_session import People
from tests.hub.real_session_helpers import Course
from tests.nghitruong.cli.typed import asked, done
from tests.office.decisions.record.archive.sessions import VI, verified
from tests.office.decisions.record.minutes.desk import MINUTES, SUBMIT, page
from tests.office.decisions.record.resolutions import council
from tests.office.papers.signing.authority import Authority
from tests.office.papers.signing.bureau import ISSUE, SIGN, shown, with_file
from tests.office.papers.signing.others import others_accept
from tests.office.papers.signing.verification_helpers import add_page, updated
from tests.office.secretariat import Secretariat, Visitor, read_pdf
from tests.office.sessions.session.reading.office_files import real, real_path
from tests.support.pace import PATIENCE
from tests.support.servers import wait_until

pytestmark = [pytest.mark.long, pytest.mark.timeout(900)]

CHAIR, SECRETARY, CLERK, FEES = "NA001", "NA006", "VT1", "i49"
NAMES = {"chair": "Lý Minh Đạt", "secretary": "Phan Viết Long"}
NAMES |= {"seal": "Hội đồng nhân dân tỉnh Nghệ An"}
READY = text("vi", "resolutions.stage_ready")
DRAFT = "documents/02-du-thao-nghi-quyet-hoc-phi.docx"


async def hold(office: Secretariat) -> None:
    async with People(office.hub) as people:
        await Course(people).run()


def prepare_resolutions(secretary: Visitor) -> None:
    """One has its real draft; the sample files hold none for the others."""
    assert len(council.stages(secretary)) == 19
    source = f"{council.page_of(FEES)}/source"
    secretary.open(source)
    secretary.hand_in(f"{source}?from=file", "học phí.docx", real(DRAFT), reason="Bản trình")
    # The draft takes effect in July 2025, before today's vote.
    wait_until(lambda: "20/07/2025" in secretary.open(council.page_of(FEES)).text, 5 * PATIENCE)
    assert not council.act(secretary, FEES, "confirm", reason="Áp dụng cho cả năm học")
    assert council.stages(secretary)[FEES] == READY
    assert council.submit(secretary, FEES) == text("vi", "resolutions.stage_signing")


def sign_all(visitor: Visitor, path: str, key: bytes, papers: int) -> None:
    wait_until(lambda: visitor.open(path) and len(shown(visitor)) == papers, PATIENCE)
    assert with_file(visitor, path, key).status_code == 303, visitor.refusal()


def issue(office: Secretariat, authority: Authority) -> None:
    clerk = accounts.NewAccount(person=CLERK, name="Võ Thị Thu", standing=(Role.CLERK,))
    accounts.add(office.hub.doors, clerk, ActingUser("admin", ""), office.hub.clock.now())
    secretary = office.visitor(SECRETARY)
    assert page(secretary, MINUTES).count("Nội dung được thông qua.") == 22
    assert secretary.fill_in(SUBMIT, secretary=SECRETARY, chair=CHAIR).status_code == 303
    prepare_resolutions(secretary)
    sign_all(secretary, SIGN, authority.file("secretary"), 1)
    sign_all(office.visitor(CHAIR), SIGN, authority.file("chair"), 2)
    sign_all(office.visitor(CLERK), ISSUE, authority.file("seal"), 2)


def changed_copy(archive: Path, name: str, content: bytes) -> Path:
    copy = shutil.copytree(archive, archive.parent / f"changed-{len(content)}")
    (copy / name).write_bytes(content)
    return copy


def tampering_is_named(archive: Path, authority: Authority) -> None:
    lines = (archive / "journal.jsonl").read_bytes().splitlines(keepends=True)
    place = next(
        at for at, line in enumerate(lines) if b"BallotCast" in line and b"against" in line
    )
    lines[place] = lines[place].replace(b"against", b"for")
    caught = verified(changed_copy(archive, "journal.jsonl", b"".join(lines)))
    assert caught.returncode == 1
    assert str(place + 1) in caught.stdout + caught.stderr
    name = "minutes/bien-ban.pdf"
    copy = changed_copy(archive, name, updated((archive / name).read_bytes(), add_page))
    caught = verified(copy)
    assert (caught.returncode, name in caught.stdout + caught.stderr) == (1, True)
    checked = asked("signatures", copy / name, "--roots", authority.roots, "--json")
    assert (checked.returncode, json.loads(checked.stdout)["verdict"]) == (1, "changed")


def heads(data: Path) -> list[str]:
    proven = json.loads(done(asked("verify", "--data", data, "--json")))
    return [one["head"] for one in proven["sessions"]]


def test_the_real_session_ends_in_a_signed_archive(office: Secretariat, tmp_path: Path) -> None:
    data, archive = office.hub.data, tmp_path / "archive"
    (tmp_path / "authority").mkdir()
    done(asked("import", "--data", data, real_path("session.json")))
    with Authority(tmp_path / "authority", **NAMES).serving() as authority:
        office.hub.environment["NGHITRUONG_LANGUAGE"] = "vi"
        office.hub.environment["NGHITRUONG_SIGNING_ROOTS_AT"] = str(authority.roots)
        office.hub.environment["NGHITRUONG_SIGNING_TIME_URL"] = authority.time_url
        office.hub.environment["NGHITRUONG_SIGNING_LONG_TERM"] = "true"
        office.hub.start()
        asyncio.run(hold(office))
        issue(office, authority)
    done(asked("archive", "1", "--data", data, "--out", archive, **VI))
    [head], minutes = heads(data), archive / "minutes/bien-ban.pdf"
    assert head in "".join(read_pdf(minutes.read_bytes()).split())
    assert "fits the minutes" in done(verified(archive, "--head", head))
    adopted = sorted(archive.glob("resolutions/*.pdf"))
    [resolution] = (one for one in adopted if "CHƯA BAN HÀNH" not in read_pdf(one.read_bytes()))
    assert len(adopted) == 19
    others_accept(minutes, authority, 5)
    others_accept(resolution, authority, 4)
    tampering_is_named(archive, authority)
    done(asked("archive", "1", "--data", data, "--out", tmp_path / "whole", "--whole", **VI))
    done(asked("restore", tmp_path / "whole", "--data", tmp_path / "fresh"))
    assert heads(tmp_path / "fresh") == [head]
