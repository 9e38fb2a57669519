"""Writes this version's data into an archive: `python -m tests.releases.freeze ARCHIVE`."""

import asyncio
import json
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
from nghitruong.province import records
from office.exchange.simulator.state import prepare
from office.kit.jobs.queue import schedule
from office.kit.jobs.worker import Worker
from office.kit.registry import job_kinds
from tests.hub.meeting.sentences import CHAIR, CLERK, DELEGATES, plan
from tests.hub.record.boxed import RATING
from tests.hub.served import a_hub
from tests.hub.verifiable.council import PRESENT, Council
from tests.nghitruong.province.served import a_province

CHOICES = (Choice.FOR,) * 4 + (Choice.AGAINST,) * 2 + (Choice.ABSTAIN,)
KEPT = ("live.sqlite3", "office.sqlite3", "keys", "files", "snapshots", "verified.json")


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
    (folder / "codes.json").write_text(json.dumps(codes))
    for record in records.read_all(folder / "councils"):
        release = f"/opt/nghitruong-releases/{record.version}"
        records.save(folder / "councils", replace(record, release=release))
    for log in folder.glob("councils/*/log"):
        log.unlink()


def anonymous(member):
    member.uid, member.gid, member.uname, member.gname = 0, 0, "", ""
    return member


def pack(data, archive):
    verify = [sys.executable, "-m", "hub", "verify", "--json", "--data", data]
    (data / "verified.json").write_bytes(subprocess.check_output(verify))
    for file in data.glob("*.sqlite3"):
        with closing(sqlite3.connect(file)) as database:
            database.execute("PRAGMA wal_checkpoint(TRUNCATE)")
    for name in KEPT:
        if (data / name).exists():
            archive.add(data / name, f"{data.name}/{name}", filter=anonymous)


def freeze(target):
    with tempfile.TemporaryDirectory() as folder, tarfile.open(target, "x:xz") as archive:
        for write in (secret, verifiable, demo):
            (data := Path(folder, write.__name__)).mkdir()
            write(data)
            pack(data, archive)
        province(Path(folder, "province"))
        archive.add(Path(folder, "province"), "province", filter=anonymous)


if __name__ == "__main__":
    freeze(sys.argv[1])
