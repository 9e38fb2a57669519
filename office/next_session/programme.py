"""Reads a pasted programme with the import's reader. This runs in a child process.

The form has no preview. So every line that may or may not be an item gets a question.
"""

from collections.abc import Iterator, Mapping
from itertools import dropwhile

from msgspec.structs import replace

from office.kit.tables.findings import choices
from office.kit.tables.prose import cells_of
from office.kit.tables.review import KEEP, SKIP, Decisions, Question, Review
from office.kit.tables.words import COMMON, is_dateline, search_words, split_marker
from office.session.reading import Reading, open_source, read_sources, with_first_day
from office.session.reading.headings import guess_item_kind
from office.session.reading.outline import tells_time
from office.session.reading.stray_lines import TITLE

HEADINGS = "TT\tThời gian\tNội dung"
LETTERHEAD = (
    "^((thường trực )?(hđnd|hội đồng nhân dân)|tỉnh|thành phố|xã|phường|đặc khu|dự thảo$|dự kiến$)"
)


def read_programme(pasted: str, first_day: str, answers: Mapping[str, str] = {}) -> Reading:
    """Read pasted text, whether a table or plain lines, as sittings and items.

    `answers` are the clerk's, by the id of their question. The review has the questions on rows.
    """
    lines = list(filter(str.strip, pasted.splitlines()))
    body = list(dropwhile(_is_heading, lines))
    with_tabs = sum("\t" in split_marker(line)[1].strip() for line in body)
    is_table = with_tabs > 1 or with_tabs == len(body)
    # The import takes a line without number or hour for a heading, and leaves it out.
    if not is_table and not all(cells_of(line) or tells_time(line) for line in body):
        pasted = _as_table(body)
    sources, supplied = (open_source(pasted.encode()),), frozenset({"session", "delegates"})

    def read(given: Mapping[str, str]) -> Reading:
        decisions = with_first_day(Decisions(answers=dict(given)), first_day)
        return read_sources(sources, decisions, supplied)

    reading = read({})
    own = list(_questions(reading.review, is_table=is_table))
    if given := {question.id: question.choices[0].value for question in own} | dict(answers):
        # Saying "leave out" of a row that is left out anyway would undo its part as a heading.
        left_out = {row.id for row in reading.review.rows if row.why}
        reading = read({id: it for id, it in given.items() if it != SKIP or id not in left_out})
    asked = {question.id: question for question in (*reading.review.questions, *own) if question.at}
    questions = [replace(question, answer=answers.get(id)) for id, question in asked.items()]
    questions.sort(key=lambda question: question.row)
    return replace(reading, review=replace(reading.review, questions=tuple(questions)))


def _questions(review: Review, *, is_table: bool) -> Iterator[Question]:
    """Yield a question for each doubtful row that the import's reader has not asked about."""
    asked = {question.at for question in review.questions}
    is_list = not is_table and any(row.cells.get("order") for row in review.rows)
    for row in (row for row in review.rows if row.table == "agenda" and row.id not in asked):
        title, is_marked = row.cells.get("title") or row.text, bool(row.cells.get("order"))
        if row.why:
            is_doubtful, likely = row.why.endswith((".heading", ".continued")), SKIP
        elif not is_table and _is_note(title):
            is_doubtful, likely = (
                True,
                KEEP if TITLE.match(title) and not _is_heading(title) else SKIP,
            )
        else:
            is_doubtful, likely = is_list and not (is_marked or row.cells.get("time")), KEEP
        if is_doubtful:
            yield Question(
                id=row.id,
                key="office.ask.stray",
                choices=choices(likely, KEEP, SKIP),
                values={"value": title},
                row=row.row,
                at=row.id,
            )


def _is_heading(line: str) -> bool:
    """Return whether a line surely belongs to the programme's letterhead or title."""
    line = line.strip()
    if search_words(COMMON.motto, line) or is_dateline(line) or not any(map(str.isalnum, line)):
        return True
    is_name = line.isupper() and search_words(LETTERHEAD, line)
    return bool(is_name or TITLE.match(line)) and not guess_item_kind(line)


def _is_note(line: str) -> bool:
    """Return whether a line looks like a title, a remark or a signature."""
    is_footer = search_words(COMMON.remark, line) or search_words(COMMON.signature, line)
    return bool(is_footer or TITLE.match(line) or _is_heading(line))


def _as_table(lines: list[str]) -> str:
    """Make each line a row. Among numbered lines, one in lower case continues the line above."""
    rows, hour = [HEADINGS], ""
    is_list = any(split_marker(line)[0] for line in lines)
    for number, line in enumerate((" ".join(line.split()) for line in lines), 1):
        marker, hours, title = cells_of(line) or ("", "", line)
        if tells_time(line):
            rows.append(f"\t\t{line}")
        elif title:
            rows.append(f"{marker if is_list else number}\t{hours or hour}\t{title}")
        hour = "" if title else hours  # an hour on a line of its own belongs to the line below
    return "\n".join(rows)
