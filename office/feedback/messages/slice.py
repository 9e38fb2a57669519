"""Registers the messages to reporters."""

from office.feedback.messages import views
from office.feedback.messages.erasure import ERASE
from office.feedback.messages.sender import SEND
from office.feedback.permissions import SCREEN
from office.kit.slice import Area, Entry, Page, Slice

SLICE = Slice(
    pages=[Page(views.PAGE, SCREEN.allowed, views.page)],
    entries=[Entry(Area.VOTERS, "messages.title", views.PAGE, action=True)],
    jobs=[SEND, ERASE],
    today=views.today,
    manual="feedback-reporting",
)
