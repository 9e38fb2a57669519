"""Plays a council with random people. The status is 0 if every invariant held, else 1."""

import sys
from argparse import ArgumentParser, Namespace
from pathlib import Path
from tempfile import TemporaryDirectory

import msgspec

from tests.simulation import busy_leaver, mailed_facts, merged_answer, unable_people
from tests.simulation.installation import STARTS
from tests.simulation.routes import post_routes
from tests.simulation.runs import Options, Runs
from tests.simulation.shrinking import describe, shrink
from tests.simulation.steps import Story

EMPTY_EVERY = 4
SHOWN_STEPS = 30
# What a random year seldom reaches, with the installation that it starts from.
SCENARIOS = {
    "busy-leaver": ("demo", busy_leaver.play),
    "mailed-facts": ("demo", mailed_facts.play),
    "merged-answer": ("empty", merged_answer.play),
    "unable-people": ("empty", unable_people.play),
}


def parse_arguments() -> Namespace:
    parser = ArgumentParser("scripts/simulate", description=__doc__)
    add = parser.add_argument
    add("--seed", type=int, nargs="+", default=[1], metavar="N", help="one run for each")
    add("--steps", type=int, default=2000, metavar="M", help="2000, the default, are about a year")
    add("--start", choices=STARTS, help=f"by default, every {EMPTY_EVERY}th seed starts empty")
    add("--thorough", action="store_true", help="check the whole council after every step")
    add("--keep-going", action="store_true", help="go on after a fault, and report each kind once")
    add("--shrink", type=int, default=300, metavar="SECONDS", help="for shortening each fault")
    add("--routes", action="store_true", help="list the routes that no run got accepted")
    add("--replay", type=Path, metavar="FILE", help="do the steps of a saved fault again")
    add("--scenario", choices=SCENARIOS, help="play a rare case instead of random steps")
    add("--folder", type=Path, help="keep the installations here, for later runs to reuse")
    add("--save", type=Path, default=Path("artefacts"), metavar="FOLDER", help="for the faults")
    return parser.parse_args()


def simulate(runs: Runs, arguments: Namespace) -> int:
    accepted, routes, faults = set(), post_routes(), 0
    options = Options(arguments.steps, arguments.keep_going, arguments.thorough)
    for seed in arguments.seed:
        start = arguments.start or ("demo" if seed % EMPTY_EVERY else "empty")
        print(f"Seed {seed}, on the {start} installation")
        outcome = runs.play(seed, start, options)
        for number, story in enumerate(outcome.stories, start=1):
            file = arguments.save / f"seed-{seed}-fault-{number}.json"
            report(shrink(story, runs.repeats, arguments.shrink), file)
        accepted |= outcome.accepted
        faults += len(outcome.stories)
        print(
            f"Seed {seed}: {outcome.steps} steps, {len(outcome.stories)} faults; "
            f"{share(outcome.accepted, routes)}"
        )
    if arguments.seed[1:]:
        print(f"Together: {faults} faults; {share(accepted, routes)}")
    if arguments.routes:
        print("Never accepted:", *sorted(routes - accepted), sep="\n  ")
    return 1 if faults else 0


def share(accepted: set[str], routes: set[str]) -> str:
    count = len(accepted & routes)
    return f"{count} of {len(routes)} POST routes accepted ({100 * count // len(routes)} %)"


def report(story: Story, file: Path) -> None:
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_bytes(msgspec.json.encode(story))
    print(f"\nSeed {story.seed}: {story.fault.title}\n{story.fault.detail}\n")
    if earlier := story.steps[:-SHOWN_STEPS]:
        print(f"{len(earlier)} earlier steps are only in the file. A replay shortens it further.")
    print(*map(describe, story.steps[-SHOWN_STEPS:]), sep="\n")
    print(f"\nTo repeat it: scripts/simulate --replay {file}\n")


def replay(runs: Runs, arguments: Namespace) -> int:
    story = msgspec.json.decode(arguments.replay.read_bytes(), type=Story)
    repeats = runs.repeats(story)
    print(f"{'Repeated' if repeats else 'Not repeated'}: {story.fault.title}")
    if repeats and story.steps[SHOWN_STEPS:]:
        report(shrink(story, runs.repeats, arguments.shrink), arguments.replay)
    return 1 if repeats else 0


def play_scenario(runs: Runs, name: str) -> int:
    faults = runs.play_script(*SCENARIOS[name])
    for fault in faults:
        print(f"{fault.title}: {fault.detail}")
    print(f"{name}: {len(faults)} faults")
    return 1 if faults else 0


def main() -> int:
    arguments = parse_arguments()
    sys.stdout.reconfigure(line_buffering=True)
    with TemporaryDirectory(prefix="nt-simulation-") as temporary:
        folder = (arguments.folder or Path(temporary)).absolute()
        folder.mkdir(parents=True, exist_ok=True)
        runs = Runs(folder)
        if arguments.scenario:
            return play_scenario(runs, arguments.scenario)
        return replay(runs, arguments) if arguments.replay else simulate(runs, arguments)


if __name__ == "__main__":
    sys.exit(main())
