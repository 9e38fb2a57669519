"""Takes the manual's pictures anew: all of them, or those that are named."""

import shutil
import subprocess
import sys
import time

from tests.pictures.shots import FAILED, ROOT, SCENES


def main(named: list[str]) -> int:
    """Play each scene that has a wanted picture, on its own day and hour."""
    known = [name for scene in SCENES.values() for name in scene.pictures]
    if unknown := [name for name in named if name not in known]:
        print(f"No such picture: {' '.join(unknown)}", file=sys.stderr)
        print(f"There are: {' '.join(sorted(known))}", file=sys.stderr)
        return 2
    began = time.monotonic()
    shutil.rmtree(FAILED, ignore_errors=True)
    for key, scene in SCENES.items():
        wanted = [name for name in scene.pictures if name in named or not named]
        if wanted and not played(key, wanted):
            print(f"pictures: gave up; what the screens showed is in {FAILED}", file=sys.stderr)
            return 1
    print(f"pictures: done in {time.monotonic() - began:.0f} s")
    return 0


def played(key: str, wanted: list[str]) -> bool:
    """Play a scene; once more if it fails, for a busy machine can miss a vote's clock."""
    begins = SCENES[key].begins
    play = [sys.executable, "-m", "tests.pictures.play", key, *wanted]
    for attempt in ("", ", once more"):
        print(f"pictures: {key}, {begins}{attempt}", flush=True)
        if subprocess.run([ROOT / "scripts/on-day", begins, *play], cwd=ROOT).returncode == 0:
            return True
    return False


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
