"""Register the upload endpoint and the file store's jobs."""

from hub.auth.posts import POST_HOLDERS
from hub.web.access import InAnySession
from office.kit.files import maintenance, tus, uploads
from office.kit.files.attachments import ATTACH
from office.kit.roles import OFFICE
from office.kit.slice import Page, Slice

_TUS = dict.fromkeys(tus.METHODS, tus.tus_endpoint)

SLICE = Slice(
    pages=[Page(uploads.PATH, InAnySession(OFFICE | POST_HOLDERS), raw=_TUS, file=True)],
    jobs=[ATTACH, maintenance.CLEAN_UP, maintenance.CHECK],
)
