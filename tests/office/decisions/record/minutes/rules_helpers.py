"""What `test_rules.py` shares with other tests."""

from office.decisions.record.minutes import word
from office.decisions.record.minutes.queries import minutes_of
from office.kit.changes import change
from office.papers.paperwork.file_changes import body_changes
from office.papers.paperwork.word import ChosenChanges
from tests.hub.auth.hall import THE_HUB


def minutes(office_db, account):
    with office_db.connect() as connection:
        return minutes_of(connection, account, "vi")


def changes_in(connection, target, returned):
    official = target.load(connection)
    return body_changes(official.blocks, target.prepare(connection, returned))


def taken_back(office_db, account, returned):
    """Take what a file's preview proposes, and return how many changes that is."""
    target = word.MinutesTarget(account, "vi", reason="Word")
    with change(office_db, THE_HUB, 1) as tx:
        own = [it for it in changes_in(tx.connection, target, returned) if it.source != "here"]
        target.store(tx, ChosenChanges(own, [], "", ""))
    return len(own)
