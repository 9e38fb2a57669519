"""No Python function nests its blocks more than three deep."""

import ast
from collections.abc import Iterator
from pathlib import Path

NESTING = 3

Function = ast.FunctionDef | ast.AsyncFunctionDef
DEEPER = (ast.If, ast.For, ast.AsyncFor, ast.While, ast.With, ast.AsyncWith, ast.Try, ast.Match)


def problems(root: Path, sources: list[str]) -> Iterator[str]:
    for path in sources:
        if path.endswith(".py"):
            yield from file_problems(path, (root / path).read_text(encoding="utf-8"))


def file_problems(path: str, text: str) -> Iterator[str]:
    for node in ast.walk(ast.parse(text, path)):
        if isinstance(node, Function) and (levels := depth(node.body)) > NESTING:
            yield f"{path}:{node.lineno}: {node.name} nests {levels} deep; at most {NESTING}"


def depth(body: list[ast.stmt]) -> int:
    """How many blocks stand inside each other; `elif` counts as one with its `if`."""
    return max((_levels(statement) for statement in body), default=0)


def _levels(statement: ast.stmt) -> int:
    if isinstance(statement, Function | ast.ClassDef):
        return 0
    if not isinstance(statement, DEEPER):
        return 0
    return max(1 + depth(_inner(statement)), _elif_levels(statement))


def _inner(statement: ast.stmt) -> list[ast.stmt]:
    found: list[ast.stmt] = []
    for name in ("body", "orelse", "finalbody"):
        block = getattr(statement, name, [])
        found += [] if name == "orelse" and _is_elif(statement) else block
    for name in ("handlers", "cases"):
        for part in getattr(statement, name, []):
            found += part.body
    return found


def _is_elif(statement: ast.stmt) -> bool:
    orelse = getattr(statement, "orelse", [])
    return isinstance(statement, ast.If) and len(orelse) == 1 and isinstance(orelse[0], ast.If)


def _elif_levels(statement: ast.stmt) -> int:
    return depth(statement.orelse) if isinstance(statement, ast.If) and _is_elif(statement) else 0
