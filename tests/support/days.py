"""Days that tests plan for, made from today: what is ahead today is ahead on any day."""

from datetime import timedelta

from hub.clock import Clock, localtime


def day_ahead(days: int = 2) -> str:
    """Return a day of the hall's calendar; not tomorrow, which may begin while a test runs."""
    return (localtime(Clock().now()) + timedelta(days=days)).date().isoformat()
