"""Two offices that issue at once, and one that is killed while it numbers."""

import subprocess
import sys
from contextlib import ExitStack, contextmanager

import pytest
from sqlalchemy import func, select

from office.kit.database.tables import changes
from office.papers.outgoing.operations import State
from office.papers.outgoing.tables import deliveries, outgoing
from tests.office.conftest import ROOT
from tests.office.papers.outgoing.papers import issued, on, row_of, submitted
from tests.support.pace import PATIENCE

pytestmark = pytest.mark.slow

EACH = 10
# It reads a number, waits to be told to go on as while a token seals, and then issues.
OFFICE = """
import sys
from datetime import date
from pathlib import Path
from hub.auth.audit import ActingUser
from hub.errors import UserError
from office.kit.changes import change
from office.kit.database.engine import open_office
from office.papers.outgoing import operations
from office.papers.outgoing.series import RESOLUTION, next_number

def wait(word):
    print(word, flush=True)
    sys.stdin.readline()

def issue(paper, first):
    with office.connect() as connection:
        free = next_number(connection, RESOLUTION, date(2026, 12, 10))
    if first:
        wait(f"sealing {free.number}")
    try:
        with change(office, ActingUser("C1", ""), 0) as c:
            operations.issue(c, paper, free, "a")
            if sys.argv[3] == "hang":
                wait("numbered")
    except UserError as refusal:
        print(refusal.reason, flush=True)
        issue(paper, False)

office = open_office(Path(sys.argv[1]), sys.argv[2])
for paper in sys.argv[4:]:
    issue(int(paper), True)
wait("done")
"""


@contextmanager
def office_process(folder, url, how, papers):
    command = [sys.executable, "-c", OFFICE, folder, url, how, *map(str, papers)]
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
    with subprocess.Popen(command, cwd=ROOT, text=True, bufsize=1, **pipes) as process:
        try:
            yield process
        finally:
            process.kill()


def go_on(process) -> None:
    process.stdin.write("\n")


@pytest.mark.no_cover
@pytest.mark.both_databases
def test_two_offices_at_once_leave_no_gap_and_no_double(tmp_path, office_db, office_url):
    with on(office_db) as tx:
        papers = [submitted(tx, str(it)) for it in range(2 * EACH)]
    with ExitStack() as stack:
        shares = papers[::2], papers[1::2]
        both = [stack.enter_context(office_process(tmp_path, office_url, "", it)) for it in shares]
        said = [[it.stdout.readline().strip()] for it in both]
        assert said == [["sealing 1"]] * 2
        for process in both:
            process.stdin.write("\n" * EACH)
        for process, lines in zip(both, said, strict=True):
            while lines[-1] not in ("done", ""):
                lines.append(process.stdout.readline().strip())
    assert "outgoing.number_taken" in said[0] + said[1]
    assert sorted(row_of(office_db, it).number for it in papers) == list(range(1, 2 * EACH + 1))


@pytest.mark.both_databases
def test_a_kill_while_numbering_leaves_nothing_half_issued(tmp_path, office_db, office_url):
    with on(office_db) as tx:
        paper = submitted(tx, "a", recipients=("UBND tỉnh",))
    before = row_of(office_db, paper)
    with office_process(tmp_path, office_url, "hang", [paper]) as process:
        assert process.stdout.readline() == "sealing 1\n"
        go_on(process)
        assert process.stdout.readline() == "numbered\n"
        process.kill()
        process.wait(PATIENCE)
    with on(office_db) as tx:
        rows = (select(func.count()).select_from(it) for it in (outgoing, changes, deliveries))
        assert list(map(tx.connection.scalar, rows)) == [1, 1, 0]
        following = issued(tx, "b")
    assert (row_of(office_db, paper), before.state) == (before, State.SIGNED)
    assert row_of(office_db, following).number == 1
