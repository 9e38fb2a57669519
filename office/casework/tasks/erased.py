"""The title of a task whose words were erased with its source."""

from hub.catalogue import LANGUAGES, text
from office.sessions.documents.pipeline.traces import NO_NAME


def erased_title() -> str:
    return text(LANGUAGES[0], "tasks.erased_title")


def erased_titles() -> tuple[str, str]:
    return erased_title(), NO_NAME
