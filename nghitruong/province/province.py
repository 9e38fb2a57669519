"""All councils of a province, and the tasks that the technician has given them."""

import asyncio
import logging
from collections import deque
from collections.abc import Awaitable, Callable, Iterable
from contextlib import suppress
from functools import partial
from typing import TYPE_CHECKING

import msgspec

from hub import progress
from hub.auth.keys import write_private
from hub.errors import UserError
from nghitruong.province import maintenance, records, restoring
from nghitruong.province.council import POLL_SECONDS, Council, Limits
from nghitruong.province.notices import Notice
from nghitruong.province.records import Record, State
from nghitruong.province.releases import Release, own_release, release_in
from nghitruong.province.settings import ProvinceSettings
from office.administration.profile.rules import parse_name
from office.kit.council.profile import CouncilLevel
from office.papers.exchange.ends.folder import DIRECTORY
from office.papers.exchange.ends.port import Agency

if TYPE_CHECKING:
    from nghitruong.province.commune_list import Entry


type Work = Callable[[Council], Awaitable[Notice | list[Notice] | None]]

log = logging.getLogger(__name__)

MAX_COUNCILS = 1000  # each takes a UDP port above `media_port`
MAX_REFUSALS = 600
LASTING_FAILURES = {"prepare", "work", "backup", "upgrade"}  # any other has changed nothing


class Province:
    """`refusals` and `notices` say what became of the technician's last request."""

    def __init__(self, settings: ProvinceSettings) -> None:
        self.load(settings)
        self.saving = asyncio.Lock()  # held while its records are backed up or restored
        self.problems: dict[str, UserError] = {}  # that concern no single council
        self.refusals: deque[UserError] = deque(maxlen=MAX_REFUSALS)
        self.notices: deque[Notice] = deque(maxlen=MAX_REFUSALS)
        self._tasks: set[asyncio.Task[None]] = set()

    def load(self, settings: ProvinceSettings) -> None:
        """Read the councils' records. None of them may be served meanwhile."""
        self.settings = settings
        self.limits = Limits(settings)
        found = sorted(records.read_all(settings.councils_dir), key=lambda record: record.number)
        self.councils = {record.name: Council(settings, record, self.limits) for record in found}

    @property
    def own(self) -> Council:
        """The provincial council."""
        return next(iter(self.councils.values()))

    @property
    def pending(self) -> int:
        return len(self._tasks)

    async def finish_tasks(self) -> None:
        """Wait with progress. Each task's time is limited."""
        with progress.step("province.working", self.pending) as step:
            while self._tasks:
                done, _ = await asyncio.wait(self._tasks, return_when=asyncio.FIRST_COMPLETED)
                self._tasks -= done
                step.advance(len(done))

    def find(self, name: str) -> Council:
        """Return a council by its host name, or by its name as people write it."""
        if name in self.councils:
            return self.councils[name]
        level, place = parse_name(name)
        found = [one for one in self.councils.values() if one.record.is_named(level, place)]
        if len(found) != 1:
            raise UserError("province.no_council", name=name)
        return found[0]

    def start(self) -> None:
        """Serve the councils, and finish what was interrupted."""
        self.register_own()
        for council in self.councils.values():
            council.start()
            if council.record.must_roll_back:
                self.submit(council, "upgrade", maintenance.roll_back)
            elif council.record.state is State.NEW and not council.record.must_restore:
                self.submit(council, "prepare", maintenance.prepare)
        self.restore_waiting()
        self.write_directory()

    def restore_waiting(self) -> None:
        for council in self.councils.values():
            if council.record.must_restore and not council.task:
                self.submit(council, "restore", restoring.restore)

    async def stop(self) -> None:
        for task in self._tasks:
            task.cancel()
        await asyncio.gather(*self._tasks, return_exceptions=True)
        await asyncio.gather(*(council.stop() for council in self.councils.values()))
        for council in self.councils.values():
            council.close()

    def add(self, entries: Iterable[Entry]) -> None:
        """Create the councils that do not exist yet, so that a list can be given again."""
        for entry in entries:
            if problem := entry.problem or self._conflict(entry):
                self.refusals.append(UserError(problem, name=entry.text))
            else:
                council = self.register(entry.level, entry.place, entry.organ_id)
                self._point_out_namesake(council.record)
                self.submit(council, "prepare", maintenance.prepare)
        self.write_directory()

    def _point_out_namesake(self, new: Record) -> None:
        """Tân Phù beside Tân Phú may be another commune, or a typing error."""
        other = self.councils.get(records.slugify(new.place))
        if other and other.record is not new:
            names = {"council": new.territory, "other": other.record.territory}
            self.notices.append(Notice("province.namesake", **names))

    async def remove(self, council: Council) -> Notice:
        await maintenance.remove(council)
        del self.councils[council.record.name]
        return Notice("province.removed", council=council.record.territory)

    def _conflict(self, entry: Entry) -> str:
        known = [council.record for council in self.councils.values()]
        if any(record.is_named(entry.level, entry.place) for record in known):
            return "province.entry_exists"
        if entry.organ_id in {record.organ_id for record in known}:
            return "province.entry_organ_id_taken"
        return "province.entry_too_many" if len(known) >= MAX_COUNCILS else ""

    def register_own(self) -> None:
        if not self.councils:
            level, place = parse_name(self.settings.name)
            self.register(level or CouncilLevel.PROVINCE, place, self.settings.organ_id)

    def register(self, level: CouncilLevel, place: str, organ_id: str = "") -> Council:
        """Give a new council its names and its record. Its data is not prepared yet."""
        known = [council.record for council in self.councils.values()]
        # Other councils' directories may still know a removed council by its identifier.
        ever = [*known, *records.read_all(self.settings.removed_dir)]
        number = max((record.number + 1 for record in ever), default=0)
        taken = {record.organ_id for record in ever}
        generated = (f"{self.settings.organ_id}.{n:03d}" for n in range(number, 2 * MAX_COUNCILS))
        release = release_in(self.own.record.release) if known else own_release()
        # A folder whose record is unreadable keeps its name too.
        names = {folder.name for folder in self.settings.councils_dir.glob("*")}
        record = Record(
            name=records.host_name(level, place, names),
            number=number,
            level=level,
            place=place,
            organ_id=organ_id or next(code for code in generated if code not in taken),
            release=release.folder,
            version=release.version,
            quota_mb=self.settings.quota_mb,
        )
        records.save(self.settings.councils_dir, record)
        council = self.councils[record.name] = Council(self.settings, record, self.limits)
        return council

    def submit(self, council: Council, task: str, work: Work) -> None:
        """Queue a task. If it fails, the other councils' tasks go on."""
        if council.task:
            self.refusals.append(UserError("province.busy", council=council.record.territory))
            return
        council.task = task
        running = asyncio.create_task(self._perform(council, work), name=task)
        self._tasks.add(running)
        running.add_done_callback(self._tasks.discard)

    async def _perform(self, council: Council, work: Work) -> None:
        task, notice = council.task, None
        try:
            async with self.limits.maintenance:
                with council.attempt(task):
                    notice = await work(council)
            if notice:
                self.notices.extend(notice if isinstance(notice, list) else [notice])
            if task in (failures := council.record.failures):
                council.note(failures=failures & LASTING_FAILURES)
                raise UserError(f"province.{task}_failed", council=council.record.territory)
            with suppress(OSError):
                self.write_directory()
        except UserError as error:
            self.refusals.append(error)
        finally:
            council.task = ""

    def upgrade(self, councils: Iterable[Council], release: Release) -> None:
        for council in councils:
            record = council.record
            if Release(record.release, record.version) == release:
                continue
            if record.state in (State.NEW, State.MOVED):  # no data of theirs is served here
                council.update(release=release.folder, version=release.version)
            else:
                self.submit(council, "upgrade", partial(maintenance.upgrade, release=release))

    async def follow_releases(self) -> None:
        """Upgrade the councils whose installation was replaced, before they migrate unasked."""
        while True:
            folders = {council.record.release for council in self.councils.values()}
            releases = {folder: release_in(folder) for folder in folders}
            for council in self.councils.values():
                self._follow(council, releases[council.record.release])
            await asyncio.sleep(POLL_SECONDS)

    def _follow(self, council: Council, release: Release) -> None:
        record = council.record
        if record.must_restore or not release.is_newer_than(record.version):
            return
        if not (council.task or council.is_sitting() or "upgrade" in record.failures):
            with suppress(OSError):
                self.upgrade([council], release)

    def write_directory(self) -> None:
        """List the councils for the exchange, and for the province's portal."""
        if not self.settings.exchange:
            return
        agencies = [
            Agency(
                code=record.organ_id,
                name=record.title,
                pcode=self.settings.organ_id if record.number else "",
                portal="" if record.state is State.MOVED else self.settings.origin(record.name),
            )
            for record in (council.record for council in self.councils.values())
        ]
        file = self.settings.exchange_dir / DIRECTORY
        content = msgspec.json.encode(agencies)
        if not file.exists() or file.read_bytes() != content:
            write_private(file, content)
            self.own.wake()  # its portal lists the communes
