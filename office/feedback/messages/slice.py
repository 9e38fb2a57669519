"""Registers the messages to reporters."""

from office.feedback.messages import views
from office.feedback.messages.erasure import ERASE
from office.feedback.messages.failed_mail import FAILED_MAIL
from office.feedback.messages.sender import SEND
from office.feedback.permissions import SCREEN
from office.kit.notices.failures import MAIL_KINDS
from office.kit.slice import Area, Entry, Page, Slice

SLICE = Slice(
    pages=[Page(views.PAGE, SCREEN.allowed, views.page)],
    entries=[Entry(Area.VOTERS, "messages.title", views.PAGE, action=True)],
    hooks=[MAIL_KINDS.implement(lambda: [FAILED_MAIL])],
    jobs=[SEND, ERASE],
    today=views.today,
    manual="feedback-reporting",
)
