"""Registers the pages that open a sender's data and grant their request."""

from office.kit.slice import Page, Slice
from office.public.delegate_messages.access import CLERKS
from office.public.sender_data import views
from office.public.submissions.data_requests import PATH

SLICE = Slice(
    pages=[
        Page(f"{PATH}/{{id}}/data", CLERKS, views.back_to_request, views.data),
        Page(f"{PATH}/{{id}}/grant", CLERKS, views.back_to_request, views.grant),
    ],
    manual="citizen-inbox",
)
