"""Writes this version's data into an archive: `python -m tests.releases.freeze ARCHIVE`."""

import asyncio
import json
import lzma
import re
import shutil
import sqlite3
import subprocess
import sys
import tarfile
import tempfile
import time
from contextlib import closing
from pathlib import Path
from unittest.mock import patch

from msgspec.structs import replace

from hub.app.snapshots import SnapshotStore
from hub.auth import recovery
from hub.batch import Checkpoint
from hub.journal_tail import FOLDER as TAILS
from hub.meeting.kinds import AttendanceKind, Choice, Form
from hub.meeting.rules.settings import Settings as Rules
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.votes.secret_ballots import DropSecretBallot
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from hub.settings import Settings
from nghitruong.cli.demo import open_demonstration
from nghitruong.demo.axis import FOLDER, with_axis
from nghitruong.demo.office import documents
from nghitruong.province import records, records_backup
from office.kit.jobs.queue import schedule
from office.kit.jobs.worker import Worker
from office.kit.registry import job_kinds
from office.papers.exchange.simulator.state import prepare
from tests.hub.meeting.sentences import CHAIR, CLERK, DELEGATES, plan
from tests.hub.record.boxed import RATING
from tests.hub.served import a_hub
from tests.hub.verifiable.council import PRESENT, Council
from tests.nghitruong.cli.encrypted_backup_helpers import attach
from tests.nghitruong.province.served import a_province
from tests.releases.writing.everyday import write_everyday
from tests.releases.writing.losses import write_losses
from tests.releases.writing.terms import write_term

CHOICES = (Choice.FOR,) * 4 + (Choice.AGAINST,) * 2 + (Choice.ABSTAIN,)
STORED_FILE = re.compile(r"files/\w\w/[0-9a-f]{64}$")  # named after its content
KEPT = ("live.sqlite3", "office.sqlite3", "keys", "files", "snapshots", TAILS, "verified.json")
# The folders are copies of each other, so the compressor must look far back.
FILTERS = [{"id": lzma.FILTER_LZMA2, "preset": 6, "dict_size": 64 << 20}]


def demo(data):
    """The demonstration with its jobs done, but with only two documents: their pages are large."""
    with (
        with_axis(Settings(data_dir=data, tls=False, media="off")) as settings,
        patch.object(documents, "samples", return_value=documents.samples()[:2]),
        closing(open_demonstration(settings)) as house,
    ):
        prepare(data / FOLDER)
        with house.site.office.begin() as connection:
            schedule(connection, job_kinds().values(), house.clock.now())
        worker = Worker(house.site.office, settings, job_kinds().values())
        for _ in range(6):
            time.sleep(5)  # the demonstration's jobs queue each other a few seconds ahead
            worker.run_due()
        session = house.meetings[1].processor
        snapshots = SnapshotStore(data, house.engine, house.doors.key)
        snapshots.save(1, Checkpoint(session.meeting, session.head))


def secret(data):
    """One secret vote is declared. A second is open, with its ballots still sealed."""

    async def cast(hub, desk, title):
        await desk.ask(PrepareVote(title=title, form=Form.SECRET, seconds=900))
        await desk.until(lambda parts: parts["vote"].get("title") == title)
        vote = desk.parts["vote"]["id"]
        await desk.ask(OpenVote(vote=vote))
        for who, choice in zip(DELEGATES[3:], CHOICES, strict=False):
            async with hub.screen(who) as tablet:
                await tablet.ask(DropSecretBallot(vote=vote, choice=choice))
        return vote

    async def sit(hub):
        async with hub.screen(CHAIR, "desk") as desk:
            vote = await cast(hub, desk, "Miễn nhiệm")
            await desk.ask(CloseVote(vote=vote))
            await desk.until(lambda parts: parts["vote"]["stage"] == "closed")
            await desk.ask(DeclareResult(vote=vote))
            await cast(hub, desk, "Bãi nhiệm")

    present = RecordAttendance(sitting="B1", people=DELEGATES, kind=AttendanceKind.PRESENT)
    with a_hub(data) as hub:
        planned = plan(settings=Rules(secret_electronic=True))
        hub.prepare(planned, (CLERK, present), (CHAIR, OpenSitting(sitting="B1")))
        asyncio.run(sit(hub.start()))


def verifiable(data):
    """A question and a confidence rating, each with eight verifiable ballots."""
    with a_hub(data) as hub:
        council, voters = Council(hub).sealed(), PRESENT[:8]
        council.enrolled().opened().cast(people=voters).closed().counted().declared()
        council.enrolled().opened(RATING).cast(["hc", "ll"], voters).closed().counted().declared()


def province(folder):
    """A council in each state. Tân Phú has a packed backup with one session, and one with two."""
    with a_province(folder) as served:
        _, active, _, moved = served.prepare(["Tân Phú", "Ưu Lộc", "Phong Hải"])
        served.start()
        for _ in range(2):
            with closing(served.record_of(active)) as record:
                record.prepare(plan())
            assert served.act("backup", "tan-phu") == []
        codes = {"province": served.code, "phong-hai": recovery.create_code(moved.data / "keys")}
        recovery.mark_printed(moved.data / "keys")
        assert served.act("quota", "tan-phu", quota_mb=777) == []
        assert served.act("suspend", "uu-loc") == []
        assert served.act("move_out", "phong-hai") == []
    (tray := served.settings.exchange_dir / moved.record.organ_id).mkdir(exist_ok=True)
    (tray / "1.edxml").write_bytes(b"<letter>on its way</letter>")
    (folder / "codes.json").write_text(json.dumps(codes))
    for record in records.read_all(folder / "councils"):
        release = f"/opt/nghitruong-releases/{record.version}"
        records.save(folder / "councils", replace(record, release=release))
    records_backup.save(served.settings, list(records.read_all(folder / "councils")), served.code)
    for log in folder.glob("councils/*/log"):
        log.unlink()


def backup(source, folder):
    """Two encrypted backups, with one file and with two. Return the council that made them.

    They cannot be compressed, so `source` should be small.
    """
    data = shutil.copytree(source, folder / "data")
    recovery.encrypt_once_printed(data / "keys")
    code = recovery.create_code(data / "keys")
    recovery.mark_printed(data / "keys")
    for name in ("don-to-cao.txt", "tra-loi.txt"):
        attach(data, name, f"Kính gửi Hội đồng nhân dân: {name}".encode())
        command = ["backup", "--data", data, "--make-folder", folder / "disk"]
        subprocess.run([sys.executable, "-m", "nghitruong", *command], check=True)
    (folder / "code.txt").write_text(f"{code}\n")
    return data


class Packer:
    """Adds folders without their owners. A stored file that is already packed becomes a link."""

    def __init__(self, archive, root):
        self._archive, self._root, self._stored = archive, root, {}

    def add(self, path):
        self._archive.add(path, str(path.relative_to(self._root)), filter=self._member)

    def add_council(self, data):
        verify = [sys.executable, "-m", "nghitruong", "verify", "--json", "--data", data]
        try:
            (data / "verified.json").write_bytes(subprocess.check_output(verify))
        except subprocess.CalledProcessError:  # councils may hold such data too
            print(f"{data.name} does not verify, and is packed as it is", file=sys.stderr)
        for file in data.glob("*.sqlite3"):
            with closing(sqlite3.connect(file)) as database:
                database.execute("PRAGMA wal_checkpoint(TRUNCATE)")
        for name in KEPT:
            if (data / name).exists():
                self.add(data / name)

    def _member(self, member):
        member.uid, member.gid, member.uname, member.gname = 0, 0, "", ""
        if member.isfile() and STORED_FILE.search(member.name):
            first = self._stored.setdefault(Path(member.name).name, member.name)
            if first != member.name:
                member.type, member.linkname, member.size = tarfile.LNKTYPE, first, 0
        return member


def write_all(root):
    """Write every folder, and return those that are a council's data."""
    councils = [root / write.__name__ for write in (secret, verifiable, demo)]
    for write, data in zip((secret, verifiable, demo), councils, strict=True):
        data.mkdir()
        write(data)
    province(root / "province")
    councils.append(write_term(root / "demo", root / "term"))
    councils.append(write_everyday(root / "demo", root / "everyday"))
    councils.append(backup(root / "verifiable", root / "backup"))
    write_losses(root / "lost", root / "behind")
    return [*councils, root / "lost", root / "behind"]


def pack(root, councils, target):
    with (
        lzma.open(target, "xb", filters=FILTERS) as packed,
        tarfile.open(fileobj=packed, mode="w") as archive,
    ):
        packer = Packer(archive, root)
        for data in councils:
            packer.add_council(data)
        for name in ("everyday/kept", "backup/disk", "backup/code.txt", "province"):
            packer.add(root / name)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        pack(Path(folder), write_all(Path(folder)), sys.argv[1])
