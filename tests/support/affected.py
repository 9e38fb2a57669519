"""Finds the test files that recent changes affect, from git's log, folders and imports."""

import os
import posixpath
import re
import shutil
import subprocess
import tempfile
from collections import defaultdict
from pathlib import Path, PurePosixPath

RECENT_COMMITS = 100
IMPORT_STEPS = 2  # further away, nearly every module leads to the registry, and so to every test
PYTHON_IMPORT = re.compile(r"^ *(?:from ([\w.]+) import (\([^)]*\)|.*)|import ([\w.]+))", re.M)
TYPESCRIPT_IMPORT = re.compile(r"""\b(?:from|import)[ (]["'](\.[^"']+)["']""")


def git(root, *arguments, **environment):
    command = ["git", "-c", "core.quotePath=false", *arguments]
    env = os.environ | environment
    return subprocess.check_output(command, cwd=root, env=env, text=True, timeout=120).strip()


def working_tree(root):
    """Return the id of the tree that a commit of all files would have."""
    with tempfile.TemporaryDirectory() as folder:
        own_index = root / git(root, "rev-parse", "--git-path", "index")
        index = shutil.copy2(own_index, folder)
        git(root, "add", "--all", GIT_INDEX_FILE=index)
        return git(root, "write-tree", GIT_INDEX_FILE=index)


def recent_changes(root, tree):
    """Return each recently changed file with its age in commits.

    What is not committed yet counts as the newest commit, so committing it changes nothing here.
    """
    names = ("--name-only", "--no-renames")
    log = git(root, "log", "--first-parent", f"-{RECENT_COMMITS}", "--format=%x00", *names)
    commits = [commit.strip().splitlines() for commit in log.split("\0")[1:]]
    if uncommitted := git(root, "diff", *names, "HEAD", tree).splitlines():
        commits = [uncommitted, *commits][:RECENT_COMMITS]
    ages = {}
    for age, paths in enumerate(commits):
        for path in paths:
            ages.setdefault(path, age)
    return ages


def find_importers(root, paths):
    """Return, for each Python or TypeScript file, the files that import it."""
    importers = defaultdict(set)
    for path in paths:
        if path.endswith((".py", ".ts", ".tsx")):
            for imported in imported_files(path, (root / path).read_text(encoding="utf-8")):
                importers[imported].add(path)
    return importers


def imported_files(path, source):
    """Yield the paths that a file's imports may mean. Not all of them exist."""
    if not path.endswith(".py"):
        for relative in TYPESCRIPT_IMPORT.findall(source):
            yield posixpath.normpath(f"{posixpath.dirname(path)}/{relative}")
        return
    for package, names, module in PYTHON_IMPORT.findall(source):
        stem = (package or module).replace(".", "/")
        for candidate in (stem, *(f"{stem}/{name}" for name in re.findall(r"\w+", names))):
            yield from (f"{candidate}.py", f"{candidate}/__init__.py")


class Project:
    """The test files of a tree, and how they relate to its other files."""

    def __init__(self, root: Path, tree: str) -> None:
        paths = git(root, "ls-tree", "-r", "--name-only", tree).splitlines()
        self.importers = find_importers(root, paths)
        self.inside, self.below = defaultdict(set), defaultdict(set)
        for path in filter(is_test, paths):
            folders = PurePosixPath(path).parents
            self.inside[folders[0]].add(path)
            for folder in folders:
                self.below[folder].add(path)

    def affected_by(self, path):
        """Yield sets of test files, from those closest to a changed file to the furthest."""
        yield from self._beside({path})
        if not is_test(path):
            # Up to its module's folder, such as tests/office/casework/tasks.
            parents = self._mirror(path).parents
            depth = 4 if re.match(r"(tests/)?office/(?!kit/)", path) else 3
            yield from (self.below[folder] for folder in parents if len(folder.parts) >= depth)
        files = {path}
        for _ in range(IMPORT_STEPS):
            files = {importer for file in files for importer in self.importers.get(file, ())}
            yield from self._beside(files)

    def _beside(self, paths):
        """Yield the files' own tests, then those in their mirror folders, then those below."""
        sources = {path for path in paths if not is_test(path)}
        namesakes = {f"{self._mirror(it)}/test_{PurePosixPath(it).stem}.py" for it in sources}
        yield (paths - sources) | namesakes
        folders = {self._mirror(path) for path in sources}
        yield {test for folder in folders for test in self.inside[folder]}
        yield {test for folder in folders for test in self.below[folder]}

    def _mirror(self, path):
        """Return the nearest folder with tests that mirrors the file's own."""
        mirrored = PurePosixPath("tests", path.removeprefix("tests/"))
        return next(folder for folder in mirrored.parents if self.below[folder])


def is_test(path):
    return path.startswith("tests/") and PurePosixPath(path).match("test_*.py")


def rank_affected(root, tree, seconds):
    """Return a rank for each affected file in `seconds`; lower ones should run first.

    The rank is the time of all tests that are as close to a change, times the change's age. So a
    module's own tests come before the hundreds that a change to a shared file may affect.
    """
    project, ranks = Project(root, tree), {}
    for path, age in recent_changes(root, tree).items():
        reached, total = set(), 0
        for tests in project.affected_by(path):
            added = (tests & seconds.keys()) - reached
            reached |= added
            total += sum(seconds[test] for test in sorted(added))
            for test in added:
                ranks[test] = min(ranks.get(test, float("inf")), total * (age + 1))
    return ranks
