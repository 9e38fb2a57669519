"""Run one bench: `python -m bench NAME [--quick]`; the last line is one JSON object.

`python -m bench peers PEER … [--quick]` compares with some of the peers only. Ends with 0 when
measured, 3 when the machine was too disturbed to tell, 2 when it can't run at all.
"""

import argparse
import json
import sys
import tempfile
from importlib import import_module
from pathlib import Path

from bench.baseline import EXTERNAL, repeat
from bench.machine import machine
from bench.peers.known import PEERS
from bench.rounds import Invalid, Unable
from hub.settings import raise_descriptor_limit

BENCHES = {
    name: f"bench.{name}"
    for name in (
        *("fanout", "ballots", "ballots_pg", "tally", "dead", "second_hub", "edge", "scale"),
        *("cold", "restart", "reconnect", "growth", "media", "media_many", "media_janus", "clips"),
        *("importing", "media_sitting", "office", "documents", "minutes", "petitions", "tasks"),
        "portal",
        "broadcast",
        "call",
        "centre",
        "backups",
        "verifiable",
        "speech",
        "suggestions",
        "memory",
        "memory_sitting",
        "tablet",
        "hall",
        "pauses",
        "locks",
        "ocr",
        "search_pg",
        "province",
        "library",
        "library_search",
        "word",
        "signatures",
    )
} | {"peers": "bench.peers.measuring"}
INVALID, UNABLE = 3, 2


def main(arguments: list[str]) -> int:
    """Measure, say how it went while it goes, and print the figures."""
    series = argparse.ArgumentParser(prog="python -m bench", add_help=False)
    series.add_argument("--runs", type=int, default=1, help="report the medians of so many runs")
    series.add_argument("--baseline", metavar="COMMIT", help="also run this commit, in turn")
    parser = argparse.ArgumentParser(prog=series.prog, description=__doc__, parents=[series])
    parser.add_argument("name", choices=BENCHES)
    parser.add_argument("peers", nargs="*", metavar="PEER", help=" ".join(PEERS))
    parser.add_argument("--quick", action="store_true", help="fewer rounds, coarser figures")
    parser.add_argument(
        "--python",
        help="for memory, hall, pauses and locks: the interpreter of another installation",
    )
    speech = parser.add_argument_group("speech FOLDER", argument_default=argparse.SUPPRESS)
    speech.add_argument("--model", type=Path, help="a data folder with a model, or a model's own")
    speech.add_argument("--against", type=Path, help="another model to take as the baseline")
    speech.add_argument("--half", choices=("held-out", "tuning", "both"), help="default: held-out")
    speech.add_argument("--minutes", type=float, help="of each half; default: all, or 1 if quick")
    args = parser.parse_intermixed_args(arguments)
    if args.runs < 1:
        parser.error("--runs must be at least 1")
    chosen = _chosen(args, parser)
    raise_descriptor_limit()
    payload: dict[str, object] = {"bench": args.name, "quick": args.quick}
    status = 0
    with tempfile.TemporaryDirectory(prefix="bench-") as folder:
        try:
            if args.runs > 1 or args.baseline:
                _, options = series.parse_known_args(arguments)
                options.remove(args.name)
                payload |= repeat(args.name, options, args.runs, args.baseline)
            else:
                measure = import_module(BENCHES[args.name]).measure
                payload |= measure(Path(folder), quick=args.quick, **chosen)
        except Invalid as disturbed:
            payload |= disturbed.figures | {"invalid": str(disturbed)}
            status = INVALID
        except Unable as failure:
            print(failure, file=sys.stderr)
            return UNABLE
        payload |= {"machine": machine(Path(folder))}
    print(json.dumps(payload))
    return status


def _chosen(args: argparse.Namespace, parser: argparse.ArgumentParser) -> dict[str, object]:
    for_speech = ("model", "against", "half", "minutes")
    options = {name: getattr(args, name) for name in for_speech if name in args}
    if args.python and args.name not in EXTERNAL:
        parser.error(f"{args.name} does not take --python")
    if args.name == "speech":
        if len(args.peers) > 1:
            parser.error("speech takes one folder")
        return options | {"clips": Path(args.peers[0]) if args.peers else None}
    if options:
        parser.error(f"only speech takes --{next(iter(options))}")
    if args.name in ("library", "library_search", "word", "signatures") and len(args.peers) == 1:
        return {"source": Path(args.peers[0])}
    unknown = set(args.peers) - set(PEERS)
    if unknown or (args.peers and args.name != "peers"):
        parser.error(f"no such peer: {' '.join(unknown or args.peers)}")
    if args.python:
        return {"python": args.python}
    return {"only": args.peers} if args.peers else {}


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
