"""Tells whoever looks at the terminal that the machine's clock is wrong, and when it is not."""

from typing import TextIO

from hub.catalogue import text
from hub.clock import localtime, machine_time
from hub.meeting.state.hour_state import ClockShape
from nghitruong.cli import terminal_language


def print_clock_problem(amiss: ClockShape | None, file: TextIO | None = None) -> None:
    """Print what is wrong with the clock, and what to do."""
    print(format_clock_problem(terminal_language(), amiss, machine_time()), file=file, flush=True)


def format_clock_problem(language: str, amiss: ClockShape | None, now: int) -> str:
    """Return it in one sentence."""
    if amiss is None:
        return text(language, "cli.clock_right")
    by = text(language, f"words.span_{amiss.unit}", count=amiss.count)
    local = localtime(now)
    at = {"time": f"{local:%H:%M}", "day": f"{local:%d/%m/%Y}"}
    return text(language, f"words.clock_{amiss.amiss}", by=by, **at)
