"""Registers the pages and jobs for models."""

from office.administration.admin.models import jobs, views
from office.administration.admin.pages import MODELS_PATH, admin_page
from office.kit.roles import ADMINISTRATOR
from office.kit.slice import Page, Slice

SLICE = Slice(
    pages=[
        admin_page(MODELS_PATH, views.show),
        admin_page(f"{MODELS_PATH}/{{purpose}}", views.show, views.change),
        admin_page(f"{MODELS_PATH}/{{purpose}}/remove", views.confirm_removal, views.remove),
        Page(f"{MODELS_PATH}/{{purpose}}/export", ADMINISTRATOR, get=views.export),
        # Scripts call these, and could not answer the question for the second factor.
        Page(f"{MODELS_PATH}/progress", ADMINISTRATOR, get=views.show),
        Page(f"{MODELS_PATH}/{{purpose}}/files", ADMINISTRATOR, post=views.upload),
    ],
    jobs=[jobs.DOWNLOAD, jobs.RECEIVE],
    manual="models",
)
