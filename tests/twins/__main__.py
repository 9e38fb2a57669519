"""Plays twins, and prints each difference that is not declared. The status is 1 if there is one."""

import pickle
import sys
from argparse import ArgumentParser, Namespace
from pathlib import Path
from tempfile import TemporaryDirectory

from tests.simulation.runs import Runs
from tests.twins.differences import differences, judge
from tests.twins.pair import GROUPS, cases_of, play_pair


def parse_arguments() -> Namespace:
    parser = ArgumentParser("python -m tests.twins", description=__doc__)
    add = parser.add_argument
    add("groups", nargs="*", choices=GROUPS, help="files in cases/; by default all")
    add("--only", nargs="+", metavar="CASE", help="play only these classes")
    add("--rehearse", action="store_true", help="only see that the steps are accepted")
    add("--again", action="store_true", help="judge the differences that are kept in --folder")
    add("--folder", type=Path, help="keep the installation and the differences here")
    return parser.parse_args()


def check(runs: Runs, group: str, kept: Path, arguments: Namespace) -> list[str]:
    cases = [it for it in cases_of(group) if it.__name__ in (arguments.only or [it.__name__])]
    if not arguments.again:
        first, second = play_pair(runs, cases, compares=not arguments.rehearse)
        if arguments.rehearse or first.faults or second.faults:
            return first.faults + second.faults
        print(f"{group}: {len(cases)} cases, {len(first.shown)} pages, files and screens")
        kept.write_bytes(pickle.dumps(list(differences(first.shown, second.shown))))
    return judge(cases, pickle.loads(kept.read_bytes()))


def main() -> int:
    arguments, status = parse_arguments(), 0
    sys.stdout.reconfigure(line_buffering=True)
    with TemporaryDirectory(prefix="nt-twins-") as temporary:
        folder = (arguments.folder or Path(temporary)).absolute()
        folder.mkdir(parents=True, exist_ok=True)
        runs = Runs(folder)
        for group in arguments.groups or GROUPS:
            faults = check(runs, group, folder / f"{group}.differences", arguments)
            print(*faults, f"{group}: {len(faults)} faults", sep="\n")
            status |= bool(faults)
    return status


if __name__ == "__main__":
    sys.exit(main())
