"""Takes in an uploaded map or file of outlines, which replaces the one before."""

from itertools import chain
from typing import IO, Any

from hub.clock import localtime
from hub.errors import UserError
from hub.web.download import safe_name
from office.council.maps.geojson import Rings, read_outlines
from office.council.maps.islands import archipelago_at
from office.council.maps.queries import OUTLINES, TILES, source_of
from office.council.maps.shapes import box_of, inner_point
from office.council.maps.svg import Frame
from office.council.maps.tables import outlines, sources
from office.council.maps.tiles import facts_of
from office.council.places.queries import gazetteer
from office.kit.changes import Change
from office.kit.files.tables import StoredUpload
from office.kit.files.upload_jobs import ReceivedFile, upload_job
from office.kit.jobs import Job, JobKind, Outcome
from office.kit.jobs.args import UploadArgs

PATH = "/office/maps"
OUTLINES_MB = 50
NAMED_FAULTS = 200


class MapUpload:
    """An uploaded file. It is read outside any transaction, and then stored with `keep`."""

    def __init__(self) -> None:
        self._kind = self._name = ""
        self._facts: dict[str, Any] = {}
        self._rows: list[dict[str, Any]] = []

    def screen(self, job: Job, upload: StoredUpload, file: IO[bytes], type: str) -> None:
        """Check and read a finished upload. `upload_job` calls this before it stores the file."""
        self.read(job, safe_name(upload.name), file, type)

    def read(self, job: Job, name: str, file: IO[bytes], type: str) -> None:
        """Parse a map or a file of outlines for `keep`. Refuse any other file."""
        self._name = name
        if type == "pmtiles":
            self._kind, self._facts = TILES, facts_of(file)
            return
        if type != "txt":
            raise UserError("maps.other_format")
        if file.seek(0, 2) > OUTLINES_MB << 20:
            raise UserError("maps.too_fine", megabytes=OUTLINES_MB)
        file.seek(0)
        with job.office.connect() as connection:
            places = gazetteer(connection)
        rings, faults = read_outlines(file.read(), places, localtime(job.now).date())
        self._kind, self._rows = OUTLINES, _rows(rings)
        self._facts = {"count": len(rings), "faulty": len(faults), "faults": faults[:NAMED_FAULTS]}

    def receive(self, tx: Change, file: ReceivedFile) -> Outcome:
        """Store what was read. `upload_job` calls this once it has stored the file."""
        self.keep(tx, file.digest)
        return Outcome("maps.kept", link=PATH)

    def keep(self, tx: Change, digest: str) -> None:
        """Replace the earlier map or outlines with what was read, stored under `digest`."""
        remove(tx, self._kind)
        row = {"kind": self._kind, "name": self._name, "facts": self._facts}
        tx.insert(sources, **row, file=digest, added_at=tx.now)
        if self._rows:
            tx.connection.execute(outlines.insert(), self._rows)


def remove(tx: Change, kind: str) -> None:
    if source := source_of(tx.connection, kind):
        tx.delete(sources, source.id)
    if kind == OUTLINES:
        tx.connection.execute(outlines.delete())


def _rows(result: dict[int, Rings]) -> list[dict[str, Any]]:
    """Return the rows of `outlines` for the communes' rings.

    The archipelagos are left to the inset: at their distance the communes would be specks.
    """
    near = {
        id: [ring for ring in rings if not archipelago_at(*ring[0])] for id, rings in result.items()
    }
    frame = Frame(box_of([*chain(*near.values())] or chain(*result.values())))
    rows = []
    for commune, rings in result.items():
        lon, lat = inner_point(near[commune] or rings)
        x, y = frame.place(lon, lat)
        drawn = {"lon": lon, "lat": lat, "x": x, "y": y, "path": frame.path(near[commune])}
        rows.append({"commune": commune, "rings": rings, **box_of(rings)._asdict(), **drawn})
    return rows


def _take_in(job: Job[UploadArgs]) -> Outcome | None:
    upload = MapUpload()
    return upload_job(TAKE_IN.name, upload.receive, upload.screen).run(job)


TAKE_IN = JobKind("maps.taking_in", _take_in, args=UploadArgs)
