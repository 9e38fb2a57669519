"""Takes the names of those who commented out of comments and answers."""

from collections.abc import Iterable
from typing import NamedTuple

from sqlalchemy import Connection

from hub.meeting.sitting.names import fold
from hub.settings import Settings
from office.public.consultations.comments import original_of
from office.public.consultations.queries import CommentWithAnswer
from office.text.privacy.redaction import Writer, mask_writer


class _SenderName(NamedTuple):
    comment: int
    answer: int | None
    name: str
    folded: str


class Senders:
    """The citizens behind some comments, whether or not they chose to be named."""

    def __init__(
        self, connection: Connection, settings: Settings, comments: Iterable[CommentWithAnswer]
    ) -> None:
        self._names: list[_SenderName] = []
        for comment in comments:
            if not comment.submission:
                continue
            sent = original_of(connection, settings, comment)
            for name in sorted({comment.author, sent.author, sent.private_name} - {""}):
                self._names.append(_SenderName(comment.id, comment.answer, name, fold(name)))

    def mask_comment(self, comment: CommentWithAnswer) -> str:
        """Return a comment's text without the senders' names."""
        names = [sender.name for sender in self._names if sender.comment == comment.id]
        return self._mask(comment.text, names)

    def mask_answer(self, comment: CommentWithAnswer) -> str:
        """Return the answer to a comment without the senders' names."""
        assert comment.answer_text is not None  # callers pass only answered comments
        names = [sender.name for sender in self._names if sender.answer == comment.answer]
        return self._mask(comment.answer_text, names)

    def _mask(self, text: str, names: list[str]) -> str:
        """Mask the given names, and the whole name of any other sender that the text holds.

        Other senders count only with three syllables or more: two may be an ordinary word.
        """
        folded = fold(text)
        others = [
            sender.name
            for sender in self._names
            if sender.folded.count(" ") > 1 and sender.folded in folded
        ]
        for name in dict.fromkeys([*others, *names]):
            text = mask_writer(Writer(name=name), text)
        return text
