"""Assigns meetings and subscribers to processes, so that hubs agree without coordinating."""

from zlib import crc32


def meeting_shard(meeting: str, processes: int) -> int:
    """Return the process of a meeting's publishers. Meetings are assigned in turn."""
    return int.from_bytes(meeting.encode(), "big") % processes


def subscriber_shard(connection: str, processes: int) -> int:
    """Return the process of a subscriber, by a hash of its name."""
    return crc32(connection.encode()) % processes
