"""Queues a job from the JSON in which its arguments are stored."""

from office.kit.jobs import JobKind, enqueue
from office.kit.jobs.tables import jobs


def enqueue_stored(connection, kind, args, **options):
    id = enqueue(connection, JobKind(kind.name, print), **options)
    connection.execute(jobs.update().filter_by(id=id).values(args=args))
    return id
