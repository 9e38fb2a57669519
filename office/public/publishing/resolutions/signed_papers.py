"""Lets a published resolution follow its signed paper.

That paper is also filed as a document, where it is cleaned and can be blacked out or withdrawn.
"""

from collections.abc import Sequence
from typing import NamedTuple

from msgspec import UNSET
from msgspec.structs import replace

from office.public.publishing.papers import Correction, FiledVersion
from office.public.publishing.resolutions.shapes import PublishedResolution


class SignedPaper(NamedTuple):
    """A resolution's signed file, its copies among the documents, and its letter of correction."""

    file: str
    filed: Sequence[FiledVersion]  # the oldest first
    correction: Correction | None

    @property
    def _copy(self) -> FiledVersion | None:
        """The copy that decides what is public: the newest with bars, or else the newest."""
        standing = [paper for paper in self.filed if not paper.is_taken_back]
        return max(standing, key=lambda paper: (bool(paper.bars), paper.id), default=None)

    @property
    def withholds_text(self) -> bool:
        """Whether the text would show what was blacked out, withdrawn or restricted."""
        return bool(self._copy.bars if self._copy else self.filed)

    @property
    def to_publish(self) -> str:
        """The digest of the file that a new edition gets, or ""."""
        if (copy := self._copy) is None:
            return "" if self.filed else self.file
        return (copy.pdf if copy.bars is None else copy.file) or ""

    def applied_to(self, published: PublishedResolution) -> PublishedResolution:
        """Return a resolution with the text, the file and the letter that may be shown now."""
        pdf = self._in_place_of(published.pdf) if published.pdf else ""
        shown = replace(published, pdf=pdf or "", pdf_awaited=True if pdf is None else UNSET)
        if (letter := self.correction) and (self.withholds_text or letter != published.correction):
            letter = replace(letter, pdf="")
        shown = replace(shown, correction=letter or UNSET)
        if not self.withholds_text:
            return shown
        return replace(shown, official=None, wordings=(), text_digest=UNSET, text_withheld=True)

    def _in_place_of(self, published: str) -> str | None:
        """Return the file to serve, "" if it was taken back, or None if another is awaited."""
        if not self.filed:
            return published if published == self.file else None
        if (copy := self._copy) is None:
            return ""
        if copy.has_had(published):
            return copy.in_place_of(published)
        of_another = any(each.has_had(published) for each in self.filed if not each.is_taken_back)
        return published if of_another and not copy.bars else None
