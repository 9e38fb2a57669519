"""A cluster's hubs and its timer have folders of their own, but one sheet and one encryption."""

import re
from contextlib import ExitStack

import pytest

from hub.auth import keys, recovery
from hub.auth.service import Door
from hub.record import backups
from office.administration.admin.backups.status import BACKUPS_PATH, RECOVERY_PATH
from office.administration.admin.backups.views import SHEET_PATH
from tests.hub.forked import ForkedHub
from tests.hub.served import ADMIN, a_hub
from tests.nghitruong.cli.backup_histories_helpers import with_code
from tests.nghitruong.cli.typed import asked, done, stopped
from tests.office.secretariat import Visitor

pytestmark = [pytest.mark.slow, pytest.mark.timeout(200)]


class Cluster:
    def __init__(self, folder, database, stack):
        self.folder, self.stack = folder, stack
        self.environment = {"DATABASE_URL": database, keys.VARIABLE: "07" * 32}
        self.disk = folder / "disk"

    def hub(self, name):
        (self.folder / name).mkdir(parents=True)
        return self.stack.enter_context(a_hub(self.folder / name, ForkedHub, **self.environment))

    def administrator(self, hub):
        visitor = Visitor(hub.start().url)
        self.stack.callback(visitor.browser.close)
        visitor.browser.cookies.update(hub.cookies(ADMIN, Door.DESK, f"pc-{hub.port}"))
        visitor.open(BACKUPS_PATH)
        return visitor

    def timer(self, name, **changes):
        arguments = ("backup", "--data", self.folder / name, "--make-folder", self.disk)
        self.disk.mkdir(exist_ok=True)
        return asked(*arguments, **self.environment | changes)

    def restore(self, code):
        assert all(backups.is_encrypted(backup.path) for backup in backups.list_backups(self.disk))
        new = self.folder / f"new-{len([*self.folder.iterdir()])}"
        return with_code(code, "restore", self.disk, "--keys", "--data", new)


@pytest.fixture
def cluster(tmp_path, postgres, bundled):
    with ExitStack() as stack:
        yield Cluster(tmp_path, postgres.new_database(tmp_path.name.lower()), stack)


def shown_code(administrator):
    return re.search(r'recovery-code"[^>]*>([\w-]+)', administrator.open(SHEET_PATH).text)[1]


def test_each_step_may_reach_another_hub_and_the_timer_another_machine(cluster):
    first = cluster.hub("pc-a/8101")
    first.prepare()
    one, other = cluster.administrator(first), cluster.administrator(cluster.hub("pc-b/8101"))
    one.send(RECOVERY_PATH)
    code = shown_code(other)
    other.open(BACKUPS_PATH)
    other.send(SHEET_PATH, code=code)
    done(cluster.timer("pc-c"))
    done(cluster.restore(code))

    refusal = cluster.timer("pc-c", **{keys.VARIABLE: "08" * 32})
    assert "must be encrypted" in stopped(refusal)
    assert len(backups.list_backups(cluster.disk)) == 1

    other.open(BACKUPS_PATH)
    other.send(RECOVERY_PATH, replace=recovery.sheet_number(code))
    newer = shown_code(one)
    done(cluster.timer("pc-c"))
    done(cluster.restore(code))
    one.open(BACKUPS_PATH)
    one.send(SHEET_PATH, code=newer)
    done(cluster.timer("pc-c"))
    assert "does not open" in stopped(cluster.restore(code))
    done(cluster.restore(newer))


def test_what_version_0_4_left_in_one_hubs_folder_holds_for_every_writer(cluster):
    hub = cluster.hub("pc-a/8101")
    hub.prepare()
    code = recovery.create_code(hub.data / "keys")
    for name in ("recovery.printed", "encrypt-backups.on"):
        (hub.data / "keys" / name).touch()
    done(cluster.timer("pc-a"))  # before any hub has started with this version
    done(cluster.restore(code))
    assert "no confirmed recovery sheet" in stopped(cluster.timer("pc-b"))
    hub.start()
    done(cluster.timer("pc-b"))
    done(cluster.restore(code))
