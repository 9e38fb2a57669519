"""Records of arguments that several kinds of job share. Their field names are stored."""

from msgspec import Struct


class SessionArgs(Struct, frozen=True):
    session: int


class PaperArgs(Struct, frozen=True):
    paper: int  # in the outgoing register


class RenditionArgs(Struct, frozen=True):
    rendition: int


class FilesArgs(Struct, frozen=True):
    files: tuple[str, ...]  # digests


class UploadArgs(Struct, frozen=True):
    upload: str
    name: str = ""  # for the job's title
