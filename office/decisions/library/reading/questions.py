"""A sentence about an act's legal force that a clerk may have to read.

The parser keeps the words that it could not explain. Words after a citation may be the cited act's
title, so they are compared with the real title once the library has it. `beyond_titles` holds those
that are not part of it.
"""

from collections.abc import Callable, Sequence

from msgspec import Struct
from msgspec.structs import replace

from office.decisions.library.reading.citations import Citation
from office.decisions.library.reading.cited_titles import CitedTitle, opens_like_title


class Question(Struct, frozen=True, omit_defaults=True):
    """A sentence that was not understood, or whose titles the library may yet contradict."""

    sentence: str
    is_unclear: bool = False  # whatever its words: a day may be impossible, or given twice
    words: list[str] = []  # that the grammar does not account for
    titles: list[CitedTitle] = []
    beyond_titles: list[str] = []
    acts: list[str] = []  # the numbers of those that it may change, or the names of laws

    @property
    def leftover(self) -> list[str]:
        """All the runs of words that were not understood."""
        return [*self.beyond_titles, *self.words]

    @property
    def has_words_beside_titles(self) -> bool:
        """Whether something is left over that the library's titles are unlikely to explain."""
        return bool(self.words) or not all(map(opens_like_title, self.beyond_titles))

    @property
    def is_open(self) -> bool:
        """Whether a clerk has to read the sentence."""
        return self.is_unclear or bool(self.leftover)

    def with_titles(self, known: Callable[[Citation], Sequence[str]]) -> Question:
        """Return the question with its titles compared to the `known` titles of the cited acts."""
        beyond = [run for title in self.titles for run in title.leftover(known(title.citation))]
        return replace(self, beyond_titles=beyond)
