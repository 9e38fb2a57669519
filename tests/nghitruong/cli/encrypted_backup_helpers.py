"""What `test_encrypted_backup.py` shares with other tests."""

import io
from contextlib import contextmanager

from hub import settings
from hub.record import backups
from office.kit.changes import change
from office.kit.files.content import save_file
from office.kit.files.tables import attachments
from tests.nghitruong.cli.office_backup_helpers import HOA, opened
from tests.nghitruong.cli.office_backup_helpers import data as data
from tests.nghitruong.cli.typed import asked, done


def attach(data, name, content):
    with opened(data) as office:
        digest = save_file(office, settings.load(data), io.BytesIO(content), 1)
        with change(office, HOA, 5) as tx:
            tx.insert(
                attachments, table_name="unit", row_id="1", file=digest, name=name, added_at=1
            )
    return digest


def back_up(data, stick, *options):
    done(asked("backup", "--data", data, stick, *options))
    return backups.list_backups(stick)[-1].path


def files_in(folder):
    return sorted(file for file in folder.rglob("*") if file.is_file())


@contextmanager
def damaged(file, random):
    sound = file.read_bytes()
    altered = bytearray(sound)
    altered[random.randrange(len(sound))] ^= random.randrange(1, 256)
    file.write_bytes(altered)
    yield
    file.write_bytes(sound)
