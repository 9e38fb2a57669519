"""Registers the messages to reporters."""

from office.feedback.messages import pages
from office.feedback.messages.erasing import ERASE
from office.feedback.messages.sending import SEND
from office.feedback.rights import SCREEN
from office.kit.slice import Area, Entry, Page, Slice

SLICE = Slice(
    pages=[Page(pages.PAGE, SCREEN.allowed, pages.page)],
    entries=[Entry(Area.FEEDBACK, "messages.title", pages.PAGE)],
    jobs=[SEND, ERASE],
    today=pages.today,
    manual="feedback-following",
)
