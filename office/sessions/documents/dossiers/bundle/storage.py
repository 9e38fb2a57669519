"""Finds and deletes finished ZIPs. They are in the store but in no table, so no backup takes them.

A ZIP is named after its whole content. One that is out of date is therefore never found.
"""

from datetime import timedelta

from hub.meeting.base import SECOND
from hub.settings import Settings
from office.kit.files.store import open_store, store_errors
from office.kit.jobs import Job, JobKind

FOLDER = "zp"  # the store files a name under its first two letters; no digest begins so
KEPT = timedelta(days=1)
EVER = 2.0**40  # a Unix time after all others


def stored_bundles(settings: Settings, before: float = EVER) -> list[str]:
    with store_errors():
        return list(open_store(settings).older(FOLDER, before))


def drop_bundles(settings: Settings, prefix: str = FOLDER, before: float = EVER) -> None:
    """Delete the ZIPs with this prefix that were made before a time. An erasure deletes all."""
    for key in stored_bundles(settings, before):
        if key.startswith(f"{FOLDER}/{prefix}"):
            with store_errors():
                open_store(settings).delete(key)


def _drop_old(job: Job) -> None:
    drop_bundles(job.settings, before=job.now / SECOND - KEPT.total_seconds())


DROP_OLD = JobKind("dossiers.dropping_bundles", _drop_old, every=KEPT)
