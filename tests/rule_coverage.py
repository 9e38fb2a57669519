"""Branch coverage of the rules alone, for CI. On Python 3.11 a tracer slows all other code too.

Where `RULE_COVERAGE` names a file, the rules' functions are compiled with a probe before each
statement and in each implied `else`. A probe sets a byte of that file, so forked and killed
processes count. `python -m tests.rule_coverage` fails if a probe was never reached.
"""

import ast
import builtins
import mmap
import os
import sys
from importlib.machinery import SourceFileLoader
from itertools import accumulate
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
PROBES = "_rules_reached"
RULES = (
    "hub/meeting/**/*.py",
    "media/rtp/**/*.py",
    "media/control/sharding.py",
    "media/recording/filenames.py",
    "office/**/rules.py",
)


def rule_files():
    """Return each file's path, with the number of its first probe."""
    files = sorted(file for pattern in RULES for file in ROOT.glob(pattern))
    sizes = (file.stat().st_size for file in files)  # a file has fewer probes than bytes
    return dict(zip(map(str, files), accumulate(sizes, initial=0), strict=False))


def instrument(source, first):
    """Return the tree with probes numbered from `first`, and a description of each probe."""
    tree, places = ast.parse(source), []

    def probe(node, note=""):
        target = ast.Subscript(
            ast.Name(PROBES, ast.Load()), ast.Constant(first + len(places)), ast.Store()
        )
        places.append(f"{node.lineno}{note}")
        return ast.fix_missing_locations(
            ast.copy_location(ast.Assign([target], ast.Constant(1)), node)
        )

    def with_probes(block):
        return [it for node in block for it in ([node] if is_exempt(node) else [probe(node), node])]

    def visit(node, in_function):
        in_function = in_function or isinstance(node, (ast.FunctionDef, ast.AsyncFunctionDef))
        for field in ("body", "handlers", "cases", "orelse", "finalbody"):
            block = getattr(node, field, [])
            for child in block:
                visit(child, in_function)
            if in_function and block and isinstance(block[0], ast.stmt):
                block[:] = with_probes(block)
        if in_function and has_implied_else(node):
            otherwise = [probe(node, " (else)")]
            if isinstance(node, ast.Match):
                anything = ast.copy_location(ast.MatchAs(), node)
                node.cases.append(ast.match_case(anything, None, otherwise))
            else:
                node.orelse = otherwise

    visit(tree, False)
    return tree, places


def is_exempt(statement):
    """Docstrings, `...` and `assert_never` are not meant to run."""
    match statement:
        case ast.Expr(ast.Constant() | ast.Call(ast.Name("assert_never"))):
            return True
    return False


def has_implied_else(node):
    match node:
        case ast.While(test=ast.Constant()):
            return False
        case ast.Match(cases=[*_, ast.match_case(ast.MatchAs(pattern=None), None)]):
            return False
        case ast.If() | ast.For() | ast.While():
            return not node.orelse
    return isinstance(node, ast.Match)


def install(record):
    firsts, get_code = rule_files(), SourceFileLoader.get_code
    with record.open("a+b") as file:
        file.truncate(sum(map(os.path.getsize, firsts)))
        setattr(builtins, PROBES, mmap.mmap(file.fileno(), 0))

    def get_probed_code(loader, module):
        if loader.path not in firsts:
            return get_code(loader, module)
        tree, _ = instrument(loader.get_data(loader.path), firsts[loader.path])
        return compile(tree, loader.path, "exec", dont_inherit=True)

    SourceFileLoader.get_code = get_probed_code


def never_reached(record):
    reached = record.read_bytes()
    for file, first in rule_files().items():
        _, places = instrument(Path(file).read_bytes(), first)
        yield from (f"{file}:{place}" for at, place in enumerate(places, first) if not reached[at])


if __name__ == "__main__":
    if missed := list(never_reached(Path(os.environ["RULE_COVERAGE"]))):
        sys.exit("\n".join(["No test reaches these lines of the rules:", *missed]))
    print("The tests reach every branch of the rules.")
elif os.environ.get("RULE_COVERAGE"):
    install(Path(os.environ["RULE_COVERAGE"]))
