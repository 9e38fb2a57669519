"""A notice's mailing time and topic."""

from datetime import date, datetime, timedelta

DIGEST_HOUR = 7


def mail_time(now: datetime, due: date | None) -> datetime:
    """Return when to mail a notice: now if it is due today or overdue, else at the next digest."""
    if due is not None and due <= now.date():
        return now
    digest = now.replace(hour=DIGEST_HOUR, minute=0, second=0, microsecond=0)
    return digest if now < digest else digest + timedelta(days=1)


def late_reminder_day(now: datetime) -> date | None:
    """Return today's date if today's digest has already been sent, or else None.

    Passed to `notify` as `due`, it makes a late reminder go out at once.
    """
    return now.date() if now.hour >= DIGEST_HOUR else None


def topic_of(key: str) -> str:
    """Return the topic by which a person mutes a notice: the first part of its key."""
    return key.partition(".")[0]
