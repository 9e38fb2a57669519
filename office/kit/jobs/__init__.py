"""Work that outlives a request: a durable queue, served by `nghitruong work`.

A *lease* is a worker's claim on a job, which expires unless it is renewed. On a province's server,
councils share a few *slots*, each for one heavy job, and an idle council is stopped: it *sleeps*.
"""

from office.kit.jobs.kinds import Job, JobKind, Outcome, Retry
from office.kit.jobs.queue import enqueue

__all__ = ["Job", "JobKind", "Outcome", "Retry", "enqueue"]
