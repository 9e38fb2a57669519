"""Lists how a Word file differs from its paper, and where each difference was made.

Every difference is offered. The file's `Origin` only decides which are proposed: those that were
made in the file, and not those that were made here since it was downloaded.

The origin is a note inside a downloaded file, with a fingerprint (mark) of each line's text and
format at that time.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from difflib import SequenceMatcher
from enum import StrEnum, auto
from itertools import zip_longest

from msgspec import Struct
from msgspec.structs import replace

from office.kit.fingerprints import fingerprint_of
from office.papers.paperwork.pairing import between, similar_pairs
from office.papers.paperwork.tokens import keys_of
from office.text.official.document import Block, Origin, Paragraph, ReturnedBody, Table
from office.text.official.inline_styles import cells_of, display_block
from office.text.official.marks import format_mark, plain_text, text_mark
from office.text.official.texts import shares

LEAST_ALIKE = 0.4
NOTICED_WIDTH = 0.03  # of the line; programs round a column's width by less


class Source(StrEnum):
    FILE = auto()
    HERE = auto()  # in the office, since the file was downloaded
    BOTH = auto()
    UNKNOWN = auto()  # the file has no origin
    BELOW = auto()  # in the file, below the signatures


class FileChange(Struct, frozen=True):
    """A block that the file changes, adds or removes, or a change of the title or recipients."""

    at: int  # the place of `old` in the paper, or of the block that follows an added one
    old: Block | None
    new: Block | None
    source: Source
    part: str = "body"  # or "title", "recipients"
    id: str = ""  # stays the same while other lines are added

    @property
    def old_text(self) -> str:
        return plain_text(self.old) if self.old else ""

    @property
    def new_text(self) -> str:
        return plain_text(self.new) if self.new else ""

    @property
    def reshapes_table(self) -> bool:
        """Whether a table gains or loses columns, or its cells are merged otherwise."""
        old, new = (display_block(block) if block else None for block in (self.old, self.new))
        return isinstance(old, Table) and isinstance(new, Table) and _shape(old) != _shape(new)


def _shape(table: Table) -> set[tuple[tuple[int, int], ...]]:
    """Return the distinct layouts of a table's rows: how many columns and rows each cell spans."""
    return {tuple((cell.width, cell.height) for cell in row) for row in cells_of(table)}


def body_changes(current: Sequence[Block], returned: ReturnedBody) -> list[FileChange]:
    changes = _Merge(current, returned).changes()
    return with_ids(changes)


def with_ids(changes: Iterable[FileChange]) -> list[FileChange]:
    """Give each change an id from its content, numbered where several are equal."""
    seen: Counter[str] = Counter()
    named = []
    for change in changes:
        digest = fingerprint_of((change.part, change.source, change.old_text, change.new_text))
        seen[digest] += 1
        named.append(replace(change, id=f"{digest}-{seen[digest]}"))
    return named


def apply_changes(current: Sequence[Block], changes: Iterable[FileChange]) -> list[Block]:
    blocks: list[Block] = []
    done = 0
    for change in (change for change in changes if change.part == "body"):
        blocks += current[done : change.at]
        blocks += [_without_key(change.new)] if change.new else []
        done = max(done, change.at + (change.old is not None))
    return [*blocks, *current[done:]]


def _without_key(block: Block) -> Block:
    return replace(block, key="") if isinstance(block, Paragraph) else block


def _equal_places(old: Sequence[str], new: Sequence[str]) -> dict[int, int]:
    """Return the old place of each line that kept its words and its order, by its new place."""
    runs = SequenceMatcher(None, old, new, autojunk=False).get_matching_blocks()
    return {b + step: a + step for a, b, size in runs for step in range(size)}


class _Merge:
    """A three-way comparison of the paper (`here`), the `file`, and the download (`base`).

    In its methods, `at` is an index into the paper and `other` an index into the file.
    """

    def __init__(self, current: Sequence[Block], returned: ReturnedBody) -> None:
        self.here, self.file = current, returned.blocks
        self.origin: Origin | None = returned.origin
        self.first_below = len(self.file) - returned.below
        self.here_marks = [text_mark(block) for block in self.here]
        self.file_marks = [text_mark(block) for block in self.file]
        # Without an origin, the paper as it is now takes the place of the downloaded one.
        self.base = list(self.origin.texts) if self.origin else self.here_marks
        self.here_base = _equal_places(self.base, self.here_marks)
        self.file_base = _equal_places(self.base, self.file_marks)
        self.kept = {*self.here_base.values(), *self.file_base.values()}

    def changes(self) -> Iterator[FileChange]:
        in_file = {base: at for at, base in self.file_base.items()}
        common = [(at, in_file[base]) for at, base in self.here_base.items() if base in in_file]
        gaps = between(common, len(self.here), len(self.file))
        for (here, file), pair in zip_longest(gaps, common):
            yield from self._changes_in_gap(here, file)
            if pair:
                yield from self._change(*pair)

    def _changes_in_gap(self, here: range, file: range) -> Iterator[FileChange]:
        pairs = self._pair(here, file)
        # Lines that neither side has kept, beyond those that both have rewritten.
        is_contested = self._count_gone(here) > sum(
            at not in self.here_base and other not in self.file_base for at, other in pairs
        )
        relative = [(at - here.start, other - file.start) for at, other in pairs]
        for (olds, news), pair in zip_longest(between(relative, len(here), len(file)), pairs):
            for at in (here.start + step for step in olds):
                source = Source.BOTH if is_contested else Source.HERE
                yield self._build_change(
                    at, at, None, Source.FILE if at in self.here_base else source
                )
            for other in (file.start + step for step in news):
                is_rewritten = is_contested and not self._is_new_paragraph(other)
                source = Source.BOTH if is_rewritten else Source.FILE
                source = Source.HERE if other in self.file_base else source
                yield self._build_change(here.start + olds.stop, None, other, source)
            if pair:
                yield from self._change(*pair)

    def _count_gone(self, here: range) -> int:
        """Count the downloaded lines of a stretch that neither side has as they were."""
        first = self.here_base.get(here.start - 1, -1) + 1
        last = self.here_base.get(here.stop, len(self.base))
        return sum(place not in self.kept for place in range(first, last))

    def _pair(self, here: range, file: range) -> list[tuple[int, int]]:
        """Pair lines by their bookmarks or their words, and then the rewritten ones in between."""
        words = [self._words(self.here[at], self.here_base.get(at)) for at in here]
        others = [self._words(self.file[at], self._marked_place(at)) for at in file]
        similar = similar_pairs(words, others, LEAST_ALIKE)
        pairs = [(here[a], file[b]) for a, b in similar]
        for olds, news in between(similar, len(here), len(file)):
            typed_over = [file[b] for b in news if not self._is_new_paragraph(file[b])]
            if len(olds) == len(news) == 1 and here[olds[0]] in self.here_base:
                typed_over = [file[news[0]]]
            pairs += zip((here[a] for a in olds), typed_over, strict=False)
        return sorted(pair for pair in pairs if self._may_pair(*pair))

    def _words(self, block: Block, base_place: int | None) -> set[str]:
        """Return the words by which a line is paired, with extra ones for its downloaded place."""
        words = set(keys_of(plain_text(block)))
        place = () if base_place is None else (f"{base_place}:{n}" for n in range(len(words) // 2))
        return words.union(place) if words else {plain_text(block)}

    def _may_pair(self, at: int, other: int) -> bool:
        """Return whether a line of the paper and one of the file can be versions of one line.

        They cannot if both stood in the download, in different places. A line below the signatures
        pairs only with its equal.
        """
        if at in self.here_base and other in self.file_base:
            return False
        return other < self.first_below or self.here_marks[at] == self.file_marks[other]

    def _marked_place(self, other: int) -> int | None:
        """Return where a line of the file stood in the download, by its words or its bookmark."""
        block = self.file[other]
        place = block.key.rpartition(":")[2] if isinstance(block, Paragraph) else ""
        return self.file_base.get(other, int(place) if place.isdecimal() and self.origin else None)

    def _is_new_paragraph(self, other: int) -> bool:
        is_paragraph = isinstance(display_block(self.file[other]), Paragraph)
        return is_paragraph and self._marked_place(other) is None

    def _change(self, at: int, other: int) -> Iterator[FileChange]:
        """Yield the difference of two paired lines, if they have one."""
        if self.here_marks[at] == self.file_marks[other]:
            if self._is_reformatted(at, other):
                yield self._build_change(at, at, other, Source.FILE)
        elif other in self.file_base:
            yield self._build_change(at, at, other, Source.HERE)
        else:
            marked = self._marked_place(other)
            is_only_in_file = at in self.here_base and (marked is None or marked in self.kept)
            yield self._build_change(at, at, other, Source.FILE if is_only_in_file else Source.BOTH)

    def _is_reformatted(self, at: int, other: int) -> bool:
        """Return whether the file formats a block unlike both the paper and the download."""
        old, new = display_block(self.here[at]), display_block(self.file[other])
        if isinstance(old, Table) and isinstance(new, Table) and new.widths:
            widths = zip(shares(old), shares(new), strict=False)
            if any(abs(was - now) > NOTICED_WIDTH for was, now in widths):
                return True
        formats = dict(enumerate(self.origin.formats if self.origin else ()))
        given = formats.get(self.file_base.get(other, -1))
        return format_mark(self.file[other]) not in (format_mark(self.here[at]), given)

    def _build_change(
        self, at: int, old: int | None, new: int | None, source: Source
    ) -> FileChange:
        """Build the change that puts the file's block `new` in place of the paper's `old`."""
        if old is None and new is not None and new >= self.first_below and source != Source.HERE:
            source = Source.BELOW
        elif self.origin is None:
            source = Source.UNKNOWN
        return FileChange(
            at,
            None if old is None else self.here[old],
            None if new is None else self.file[new],
            source,
        )
