"""Leaves out the steps that a fault does not need, and words those that remain."""

import re
from collections.abc import Callable, Iterator
from time import monotonic

from msgspec.structs import replace

from hub.clock import localtime
from tests.simulation.steps import Step, Story

HAPPENINGS = {
    "night": "The next working day begins.",
    "outage": "The next working day begins, and the mail server refuses everything.",
    "restart": "The server restarts.",
    "term": "A new term begins, and its list is imported.",
}
SHOWN_VALUES = 6


def shrink(story: Story, repeats: Callable[[Story], bool], seconds: float) -> Story:
    """Return the shortest story found in this time that still leads to the fault."""
    deadline, steps = monotonic() + seconds, story.steps

    def is_enough(fewer: list[Step]) -> bool:
        return monotonic() < deadline and repeats(replace(story, steps=fewer))

    steps = next((guess for guess in _guesses(story) if is_enough(guess)), steps)
    size = len(steps) // 2
    while size and monotonic() < deadline:
        for end in range(len(steps), 0, -size):
            fewer = steps[: max(0, end - size)] + steps[end:]
            steps = fewer if fewer and is_enough(fewer) else steps
        size = min(size // 2, len(steps) - 1)
    return replace(story, steps=steps)


def _guesses(story: Story) -> Iterator[list[Step]]:
    """Yield likely subsets first, since a replay of all steps takes minutes."""
    steps, fault = story.steps, story.fault
    yield steps[-1:]
    words = f"{fault.detail} {fault.page} {fault.link} {steps[-1].page}"
    for pattern in (r"/[a-z-]+/\d+", r"(?<=/office)/[a-z-]+"):
        paths = set(re.findall(pattern, words))
        yield [it for it in steps[:-1] if paths & {*re.findall(pattern, it.page)}] + steps[-1:]


def describe(step: Step) -> str:
    day = f"{step.number:>5}  {localtime(step.now):%d/%m}  "
    if step.kind == "meeting":
        return f"{day}A sitting of meeting {step.session} is held."
    if step.kind != "form":
        return day + HAPPENINGS[step.kind]
    lines = [f"{day}{step.person} opens {step.page}" if step.person else f"{day}Time passes."]
    for sending in step.sendings:
        typed = [(name, ",".join(values)) for name, values in sending.values.items() if any(values)]
        shown = [f"{name}={value[:30]}" for name, value in typed[:SHOWN_VALUES]]
        details = "; ".join([*shown, *sending.files.values()])
        lines.append(f"{' ' * len(day)}“{sending.label}” → {sending.action}  {details}".rstrip())
    return "\n".join(lines)
