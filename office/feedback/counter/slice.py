"""Registers the counter's pages."""

from office.feedback.counter import pages, visiting
from office.feedback.counter.demo import add_demo_counter
from office.feedback.counter.pages import COUNTER
from office.feedback.records import PATH
from office.feedback.rights import TAKE_DOWN
from office.kit.slice import Area, Entry, Page, Slice
from office.petitions.meetings.typing_pages import worker

SLICE = Slice(
    pages=[
        Page(COUNTER, TAKE_DOWN, pages.page, pages.plain_save, file=True),
        Page(f"{COUNTER}/lines", TAKE_DOWN, pages.greet, pages.save, file=True),
        Page(f"{COUNTER}/block", TAKE_DOWN, post=pages.block),
        Page(f"{COUNTER}/hint", TAKE_DOWN, post=pages.hint),
        Page(f"{COUNTER}/slip", TAKE_DOWN, visiting.page, visiting.page),
        Page(f"{PATH}/worker.js", TAKE_DOWN, worker),
    ],
    entries=[Entry(Area.FEEDBACK, "counter.title", COUNTER, outside=4)],
    manual="feedback-counter",
    demo=add_demo_counter,
)
