"""Makes a sitting's clips, one after the other, and goes on where it was interrupted."""

from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from hashlib import sha256
from pathlib import Path

import msgspec
from msgspec.structs import replace

from hub.meeting.base import HALL
from hub.meeting.media.clips import (
    FLOOR,
    PLAN,
    Film,
    Made,
    Plan,
    Problem,
    Progress,
    Span,
    Step,
    Subject,
    Wanted,
)
from hub.meeting.people import Party
from media.clips.concat import is_whole, join, video_pieces
from media.clips.decoder import Unreadable, length_of, read_pcm
from media.clips.loudness import BLOCK, normalize, peaks_of
from media.clips.mixer import gains_of, write_mix
from media.clips.pcm import FORMATS, RATE, SAMPLE, silence
from media.clips.pieces import Piece, SourceFile, mixed, pieces_of
from media.clips.recorded import recorded_in
from media.clips.remux import remux
from media.clips.waveform import waveform_svg
from media.clips.workspace import Workspace, read

SECOND = 1_000_000
HALL_VOICE = Party(room=HALL).key  # whose voice the mix of the hall counts as
PROGRESS_INTERVAL = 60 * SECOND  # of the mix


class ClipBuilder:
    """Builds the clips of one sitting; `make` blocks until it is done."""

    def __init__(
        self, folder: Path, plan: Plan, loudness: float, on_progress: Callable[[Progress], None]
    ) -> None:
        self._workspace = Workspace(folder)
        self._plan = plan
        self._loudness = loudness
        self._on_progress = on_progress
        self._recorded = recorded_in(folder)
        self._problems = list(self._recorded.problems)
        self._films: dict[Film, str] = {}  # and whose they are
        self._made: list[tuple[Wanted, Made]] = []
        self._joined: list[str] = []
        self._gains: dict[str, list[float]] = {}
        self._done = 0

    @property
    def total(self) -> int:
        """How many things there are to make: clips, films and the mix."""
        return len(self._plan.wanted) + len(self._recorded.films) + 1

    def make(self) -> Progress:
        """Make everything that is not there yet; what can't be made is named."""
        with self._workspace.locked():
            self._workspace.write(PLAN, self._plan)
            for wanted in self._of(Subject.SPEECH):
                self._report(Step.CUTTING)
                self._make_clip(wanted, self._recorded.sources)
            for film in self._recorded.films:
                self._report(Step.CUTTING)
                self._remux_video(film.file, film.began, film.party_key)
            self._join_made()
            floor = self._floor()
            for wanted in self._of(Subject.VOTE):
                self._report(Step.VOTES)
                self._make_clip(wanted, (floor,) if floor else ())
            self._join_made()
            return self._report(Step.DONE, floor.span if floor else None)

    def _of(self, subject: Subject) -> Iterator[Wanted]:
        return (entry for entry in self._plan.wanted if entry.subject is subject)

    def _report(self, step: Step, floor: Span | None = None) -> Progress:
        progress = Progress(
            step=step,
            done=self._done,
            total=self.total,
            floor=floor,
            films=tuple(self._films),
            problems=tuple(self._problems),
            joined=tuple(self._joined),
        )
        self._workspace.write_progress(progress)
        self._on_progress(progress)
        return progress

    def _make_clip(self, wanted: Wanted, sources: Sequence[SourceFile]) -> None:
        voices = wanted.voices or (HALL_VOICE,)
        pieces = pieces_of(wanted.spans, voices, sources)
        digest = self._digest(wanted, pieces)
        result = self._workspace.made(wanted.id)
        if result is None or result.wish != digest or not self._is_complete(result):
            result = self._try(wanted, pieces, digest)
        unrecorded = (wanted.length - sum(piece.length for piece in pieces)) // SECOND
        if result.unrecorded != unrecorded:  # also of a clip that an earlier release has cut
            result = replace(result, unrecorded=unrecorded)
            self._workspace.write(f"{wanted.id}.json", result)
        if result.voice:
            self._gains.setdefault(result.voice, []).append(result.gain)
        self._problems += [Problem(wanted.id, why) for why in result.problems]
        self._made.append((wanted, result))
        self._done += 1

    def _join_made(self) -> None:
        """Join the films of the clips made so far: their sound is not to wait for that."""
        while self._made:
            self._join(*self._made.pop(0))

    def _join(self, wanted: Wanted, result: Made) -> None:
        """Give a clip of the hall a film of its own, unless a recorded one has all of it."""
        pieces = (
            video_pieces(wanted.spans, self._films.items()) if wanted.room in ("", HALL) else ()
        )
        if not pieces or is_whole(pieces, wanted.length, result.voice or HALL_VOICE):
            return
        folder, name = self._workspace.folder, f"{wanted.id}.webm"
        sound = folder / f"{wanted.id}.opus" if result.peaks else None
        digest = (result.wish if sound else "") + self._digest(wanted, pieces)
        try:
            if read(folder / f"{name}.json", str) != digest or not (folder / name).is_file():
                join(pieces, wanted.length, sound, self._workspace.unfinished(name))
                self._workspace.finish(name)
                self._workspace.write(f"{name}.json", digest)
            self._joined.append(wanted.id)
        except Unreadable:
            self._problems.append(Problem(name, "unreadable"))

    def _is_complete(self, result: Made) -> bool:
        """Return whether a clip's files are all there; one that was given up is tried again."""
        if not result.peaks:
            return "given_up" not in result.problems
        return all((self._workspace.folder / f"{result.id}{kind}").is_file() for kind in FORMATS)

    def _digest(self, wanted: Wanted, pieces: Sequence[Piece]) -> str:
        """Return the digest of all a clip depends on: the same again is not made again."""
        inputs = msgspec.json.encode((self._plan.day, self._loudness, wanted, pieces))
        return sha256(inputs).hexdigest()

    def _try(self, wanted: Wanted, pieces: Sequence[Piece], digest: str) -> Made:
        if not pieces:
            result = Made(
                id=wanted.id, wish=digest, length=wanted.length, problems=("not_recorded",)
            )
        elif not self._workspace.count_attempt(wanted.id):
            result = Made(id=wanted.id, wish=digest, length=wanted.length, problems=("given_up",))
        else:
            result = self._cut_or_stop(wanted, pieces, digest)
        self._workspace.write(f"{wanted.id}.json", result)
        self._workspace.reset_attempts(wanted.id)
        return result

    def _cut_or_stop(self, wanted: Wanted, pieces: Sequence[Piece], digest: str) -> Made:
        """Cut a clip; a disk that takes nothing is no fault of the clip's."""
        try:
            return self._cut(wanted, pieces, digest)
        except OSError:
            self._workspace.reset_attempts(wanted.id)
            raise

    def _cut(self, wanted: Wanted, pieces: Sequence[Piece], digest: str) -> Made:
        raw = self._workspace.unfinished("sound")
        self._write_raw(raw, pieces, wanted.length)
        names = {kind: f"{wanted.id}{kind}" for kind in FORMATS}
        files = {kind: self._workspace.unfinished(name) for kind, name in names.items()}
        level = normalize(raw, files, self._tags(wanted), self._loudness)
        peaks = peaks_of(raw)
        self._workspace.unfinished(f"{wanted.id}.svg").write_text(
            waveform_svg(peaks), encoding="utf-8"
        )
        self._workspace.finish(*names.values(), f"{wanted.id}.svg")
        raw.unlink()
        return Made(
            id=wanted.id,
            wish=digest,
            length=wanted.length,
            peaks=peaks,
            loudness=level.was,
            gain=level.gain,
            voice=pieces[0].source.voice if level.was is not None else "",
            problems=() if level.was is not None else ("silent",),
        )

    def _write_raw(self, raw: Path, pieces: Sequence[Piece], length: int) -> None:
        """Write a clip's sound as it was recorded, silence where nothing was."""
        with raw.open("wb") as file:
            for piece in pieces:
                _fill(file.write, file.tell(), piece.at)
                path = self._path_of(piece.source)
                with suppress(Unreadable):
                    file.writelines(read_pcm(path, piece.offset, piece.length))
            _fill(file.write, file.tell(), length)

    def _path_of(self, source: SourceFile) -> Path:
        made = source.file == FLOOR
        return (self._workspace.folder if made else self._workspace.recorded) / source.file

    def _tags(self, wanted: Wanted) -> dict[str, str]:
        plan = self._plan
        what = wanted.title or wanted.item_title or plan.sitting_title
        return {
            "title": f"{wanted.speaker}: {what}" if wanted.speaker else what,
            "artist": wanted.speaker or plan.council,
            "album": f"{plan.session} – {plan.sitting_title}",
            "item": wanted.item_title,
            "date": plan.day,
            "publisher": plan.council,
        }

    def _remux_video(self, file: str, began: int, party: str) -> None:
        name = f"stage-{began}.webm"
        film = read(self._workspace.folder / f"stage-{began}.json", Film)
        try:
            if film is None or not (self._workspace.folder / name).is_file():
                length = remux(self._workspace.recorded / file, self._workspace.unfinished(name))
                self._workspace.finish(name)
                film = Film(file=name, began=began, length=length)
                self._workspace.write(f"stage-{began}.json", film)
            self._films[film] = party
        except Unreadable:
            self._problems.append(Problem(file, "unreadable"))
        self._done += 1

    def _floor(self) -> SourceFile | None:
        """Return the sitting's mix, made if it is not there; none where nothing was recorded."""
        self._done += 1
        heard = self._plan.heard
        pieces = mixed(heard, self._plan.apart, self._recorded.sources) if heard else ()
        if not pieces:
            return None
        length = heard[-1].ended - heard[0].began
        floor = SourceFile(file=FLOOR, voice=HALL_VOICE, began=heard[0].began, length=length)
        if not self._is_whole(floor):
            self._mix(pieces, length)
        return floor

    def _is_whole(self, floor: SourceFile) -> bool:
        try:
            return abs(length_of(self._workspace.folder / FLOOR) - floor.length) < SECOND
        except Unreadable:
            return False

    def _mix(self, pieces: Sequence[Piece], length: int) -> None:
        plan, reported = self._plan, 0
        tags = {"title": plan.sitting_title, "artist": plan.council, "album": plan.session}
        gains = gains_of(self._workspace.recorded, pieces, self._gains, self._loudness)
        file = self._workspace.unfinished(FLOOR)
        self._report(Step.MIXING)
        for done in write_mix(
            self._workspace.recorded, pieces, gains, length, file, tags | {"date": plan.day}
        ):
            if done - reported >= PROGRESS_INTERVAL:
                reported = done
                self._report(Step.MIXING)
        self._workspace.finish(FLOOR)


def _fill(write: Callable[[bytes], object], written: int, until: int) -> None:
    """Write silence up to a moment of the clip, a second at a time."""
    missing = until * RATE // SECOND * SAMPLE - written
    for _ in range(missing // BLOCK):
        write(bytes(BLOCK))
    write(silence(max(0, missing % BLOCK // SAMPLE)) if missing > 0 else b"")
