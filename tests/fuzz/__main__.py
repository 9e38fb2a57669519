"""Fuzzes one parser with Atheris, and goes on after a finding. It exits with 1 if there was one."""

import argparse
import hashlib
import os
import resource
import sys
import time
import traceback
from pathlib import Path
from random import Random
from types import ModuleType

import atheris

from tests.fuzz import mutations, targets
from tests.fuzz.limits import TooSlow, processor_limit

ROOT = Path(__file__).parents[2]
PACKAGES = ["hub", "media", "office"]
SECONDS_LIMIT = 3  # processor time for one input; tracing makes Python several times slower
MEMORY_LIMIT = 512 << 20  # beyond what the imports take
LONGEST_INPUT = 100_000
STRETCH_SHARE = 0.2  # of the time


class Run:
    """Tries inputs until the time is up, and saves the first one for each distinct finding."""

    def __init__(self, target: ModuleType, folder: Path, seconds: float) -> None:
        self.target, self.folder, self.seconds = target, folder, seconds
        self.findings: set[str] = set()
        self.tried = self.accepted = 0
        self.stretching = 0.0  # seconds
        self.started, self.processor_started = time.monotonic(), time.process_time()

    @property
    def elapsed(self) -> float:
        return time.monotonic() - self.started

    def attempt(self, data: bytes) -> None:
        self.tried += 1
        try:
            with processor_limit(SECONDS_LIMIT):
                self.accepted += self.target.parse(data)
        except (Exception, TooSlow) as error:
            self._record(error, data)
        if self.elapsed > self.seconds:
            self._finish()

    def mutate(self, data: bytes, longest: int, seed: int) -> bytes:
        random = Random(seed)
        if self.target.MUTATIONS and self.stretching < STRETCH_SHARE * self.elapsed:
            # Tried here, a stretched input stays out of the corpus, which it would slow down.
            before = self.elapsed
            self.attempt(mutations.stretch(data, random))
            self.stretching += self.elapsed - before
        if self.target.MUTATIONS and random.random() < 0.8:
            return random.choice(self.target.MUTATIONS)(data, random)[:longest]
        return atheris.Mutate(data, longest)

    def _record(self, error: BaseException, data: bytes) -> None:
        """Save the input, unless the same exception has come from the same function of ours."""
        frames = traceback.extract_tb(error.__traceback__)
        ours = tuple(str(ROOT / folder) for folder in (*PACKAGES, "tests/fuzz/targets"))
        last = [frame for frame in frames if frame.filename.startswith(ours)] or frames
        finding = f"{type(error).__name__} in {Path(last[-1].filename).name}: {last[-1].name}"
        if finding not in self.findings:
            self.findings.add(finding)
            file = self.folder / f"{hashlib.sha256(data).hexdigest()[:8]}.input"
            file.write_bytes(data)
            file.with_suffix(".txt").write_text("".join(traceback.format_exception(error)))
            print(f"FINDING {finding}, saved as {file.relative_to(ROOT)}", flush=True)

    def _finish(self) -> None:
        print(
            f"{self.elapsed:.0f} s, {time.process_time() - self.processor_started:.0f} processor s,"
            f" {self.tried} inputs, {self.accepted} accepted, {len(self.findings)} findings",
            flush=True,
        )
        os._exit(bool(self.findings))  # libFuzzer never returns


def _limit_memory() -> None:
    used = int(Path("/proc/self/statm").read_text().split()[0]) * resource.getpagesize()
    resource.setrlimit(resource.RLIMIT_AS, (used + MEMORY_LIMIT, resource.RLIM_INFINITY))


def _fuzz(name: str, seconds: float, seed_files: list[Path]) -> None:
    target = targets.load(name)
    from tests.fuzz.packages import unpack  # it imports parsers, which must be traced

    folder = ROOT / "artefacts" / "fuzz" / name
    (corpus := folder / "corpus").mkdir(parents=True, exist_ok=True)
    for seed in [*target.seeds(), *(unpack(file.read_bytes()) for file in seed_files)]:
        (corpus / hashlib.sha256(seed).hexdigest()).write_bytes(seed)
    _limit_memory()
    run = Run(target, folder, seconds)
    for earlier in sorted(folder.glob("*.input")):
        run.attempt(earlier.read_bytes())
    options = [f"-max_len={LONGEST_INPUT}", f"-artifact_prefix={folder}/", "-verbosity=0"]
    options += ["-entropic_scale_per_exec_time=1"]  # prefer the inputs that are quick to read
    options += ["-rss_limit_mb=0"]  # its thread would need memory beyond the limit
    atheris.Setup([sys.argv[0], *options, str(corpus)], run.attempt, custom_mutator=run.mutate)
    atheris.Fuzz()


def main() -> None:
    parser = argparse.ArgumentParser(prog="scripts/fuzz", description=__doc__)
    parser.add_argument("name", choices=targets.NAMES)
    parser.add_argument("--seconds", type=float, default=600)
    parser.add_argument("--seeds", type=Path, nargs="+", default=[], help="further input files")
    arguments = parser.parse_args()
    with atheris.instrument_imports(include=PACKAGES):
        _fuzz(arguments.name, arguments.seconds, arguments.seeds)


if __name__ == "__main__":
    main()
