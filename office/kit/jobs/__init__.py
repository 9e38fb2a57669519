"""Work that outlives a request: a durable queue, served by `nghitruong work`."""

from office.kit.jobs.kinds import Job, JobKind, Outcome, Retry
from office.kit.jobs.queue import enqueue

__all__ = ["Job", "JobKind", "Outcome", "Retry", "enqueue"]
