"""The address that uploads are sent to, and the store's jobs."""

from hub.auth.posts import POST_HOLDERS
from office.kit.files import tus, upkeep, uploads
from office.kit.files.attachments import ATTACH
from office.kit.roles import OFFICE
from office.kit.slice import Page, Slice

_TUS = dict.fromkeys(tus.METHODS, tus.answer_tus)

SLICE = Slice(
    pages=[Page(uploads.PATH, OFFICE | POST_HOLDERS, raw=_TUS, file=True)],
    jobs=[ATTACH, upkeep.CLEAN_UP, upkeep.CHECK],
)
