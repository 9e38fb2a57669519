"""What the province's server knows about each council. None of it is the council's content."""

import logging
import re
from collections.abc import Collection, Iterator
from datetime import datetime
from enum import StrEnum, auto
from itertools import count
from pathlib import Path

import msgspec
from msgspec import Struct

from hub.auth.keys import write_private
from nghitruong.province.settings import GATEWAY_HOST, HUB_PREFIX, PAGE_HOST
from office.council.places.rules import toned
from office.kit.council.profile import COUNCIL, LEVEL_WORDS, CouncilLevel
from office.kit.tabular.words import normalize_text

log = logging.getLogger(__name__)

FILE = "council.json"
LONGEST_NAME = 40


class State(StrEnum):
    NEW = auto()  # its folder is not prepared yet
    ACTIVE = auto()
    SUSPENDED = auto()
    MOVED = auto()  # to its own PC


class Report(Struct, frozen=True, kw_only=True):
    """What a council says about itself. Times are in microseconds."""

    wake_at: int = 0  # of its next reminder or other job
    used_mb: int = 0
    set_up: bool = False  # it has an administrator
    problems: tuple[str, ...] = ()  # the names of its failed health checks


class Prepared(Struct):
    """What `nghitruong council prepare` prints."""

    report: Report
    set_up_link: str = ""
    title: str = ""  # from its profile, if it has one


class Record(Struct, frozen=True, kw_only=True):
    name: str  # of its host and its folder: tan-phu
    number: int  # 0 for the province's own council
    level: CouncilLevel
    place: str  # Tân Phú
    organ_id: str
    release: str  # the folder of the installation that serves it
    version: str
    quota_mb: int
    state: State = State.NEW
    report: Report = Report()
    work_began_at: int = 0  # its last run of jobs while asleep
    work_ended_at: int = 0
    changed: bool = False  # since its last backup
    backed_up_at: int = 0
    failures: frozenset[str] = frozenset()  # the tasks whose last attempt failed
    must_roll_back: bool = False  # an upgrade has begun to change its data
    token_digest: str = ""  # lets it use the exchange from its own PC
    must_restore: bool = False  # the province is being restored, and its data is not back yet
    restored_from: datetime | None = None  # the hall's time of that backup

    @property
    def territory(self) -> str:
        return f"{LEVEL_WORDS[self.level]} {self.place}"

    @property
    def title(self) -> str:
        return f"{COUNCIL} {self.territory}"

    @property
    def hub_host(self) -> str:
        return HUB_PREFIX + self.name

    def is_named(self, level: CouncilLevel | None, place: str) -> bool:
        return level in (None, self.level) and toned(place) == toned(self.place)


def read_all(folder: Path) -> Iterator[Record]:
    """Yield the councils. One unreadable record must not keep the others from being served."""
    for file in sorted(folder.glob(f"*/{FILE}")):
        try:
            yield msgspec.json.decode(file.read_bytes(), type=Record)
        except (OSError, msgspec.DecodeError) as error:
            log.error("%s is not served: %s", file, error)


def save(folder: Path, record: Record, name: str = "") -> None:
    content = msgspec.json.format(msgspec.json.encode(record))
    write_private(folder / (name or record.name) / FILE, content)


def host_name(level: CouncilLevel, place: str, taken: Collection[str]) -> str:
    """Return `tan-phu`, or if that is taken `xa-tan-phu`, `xa-tan-phu-2` and so on."""
    plain = slugify(place)
    with_level = slugify(f"{LEVEL_WORDS[level]} {place}")
    # Hợp Thành's portal must not take the name of the hub of a commune called Thành.
    reserved = plain in ("", PAGE_HOST, GATEWAY_HOST, "www") or plain.startswith(HUB_PREFIX)
    for name in (with_level,) if reserved else (plain, with_level):
        if name not in taken:
            return name
    return next(name for number in count(2) if (name := f"{with_level}-{number}") not in taken)


def slugify(text: str) -> str:
    words = re.findall("[a-z0-9]+", normalize_text(re.sub("['’]", "", text)))
    return "-".join(words)[:LONGEST_NAME].rstrip("-")
