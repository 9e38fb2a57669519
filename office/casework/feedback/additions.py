"""What a reporter adds while the case is open.

A remark is one more line at the end of the reporter's `said`, so whatever copies, seals or erases
the report does the same to it. Each has a step without text, and the steps tell how many there are.
"""

from sqlalchemy import ColumnElement, Connection, Select, exists, func, select

from hub.errors import UserError
from office.casework.feedback import alarms, store
from office.casework.feedback.intake import add_photos, clean_input
from office.casework.feedback.rules import OPEN, State, Step
from office.casework.feedback.tables import FeedbackCase, cases, photos, reporters, steps
from office.kit.changes import Change

MOST_ADDITIONS, LONGEST_REMARK = 5, 1000
WITH_LEAD = State.HANDLING, State.ASKING, State.REVIEWING
_READ = Step.RELAYED, Step.WITHHELD
_later = steps.alias()
_IS_UNREAD = ~exists().where(
    _later.c.feedback == steps.c.feedback, _later.c.id > steps.c.id, _later.c.step.in_(_READ)
)


def _has_unread(case_id: ColumnElement[int]) -> ColumnElement[bool]:
    """Match a case with a remark or an alarm that the centre has not read."""
    is_news = steps.c.step.in_((Step.ADDED, Step.ALARMED))
    return exists().where(steps.c.feedback == case_id, is_news, _IS_UNREAD)


def _merged_into_led_cases() -> Select[int, int]:
    """Select each case that a lead works on as `main`, with the `id` of each merged into it."""
    main, merged = cases.alias(), cases.alias()
    direct = select(main.c.id.label("main"), merged.c.id).where(
        main.c.state.in_(WITH_LEAD), merged.c.same_as == main.c.id
    )
    family = direct.cte("led_family", recursive=True)
    further = select(family.c.main, merged.c.id).where(merged.c.same_as == family.c.id)
    return select(family.union(further))


LED_FAMILY = _merged_into_led_cases().subquery("led")
_merged = cases.alias()
# The lead reads the approved text of a merged case by itself. Other words need the centre.
_IS_UNTOLD = (
    ((_merged.c.text == "") | _merged.c.urgent)
    & exists().where(reporters.c.feedback == _merged.c.id, reporters.c.said != "")
    & ~exists().where(steps.c.feedback == _merged.c.id, steps.c.step.in_(_READ))
)
_MERGED_TO_RELAY = select(LED_FAMILY.c.main).where(
    _merged.c.id == LED_FAMILY.c.id, _IS_UNTOLD | _has_unread(_merged.c.id)
)
TO_RELAY = cases.c.state.in_(WITH_LEAD) & (
    _has_unread(cases.c.id) | cases.c.id.in_(_MERGED_TO_RELAY)
)


def add(tx: Change, case_id: int, words: str, digests: tuple[str, ...] = ()) -> None:
    """Store the first reporter's remark and photos for the centre. A repeated form adds nothing."""
    connection, remark = tx.connection, " ".join(clean_input(words).split())
    if not (remark or digests):
        raise UserError("feedback.nothing_added")
    if len(remark) > LONGEST_REMARK:
        raise UserError("feedback.long_addition", count=LONGEST_REMARK)
    report_text = _report_text(connection, case_id)
    stored = set(connection.scalars(select(photos.c.file).filter_by(feedback=case_id)))
    new_photos = tuple(digest for digest in dict.fromkeys(digests) if digest not in stored)
    _, earlier_remarks = split_remarks(report_text, count_steps(connection, case_id))
    if remark in earlier_remarks:
        remark = ""
    if not (remark or new_photos):
        return
    check_can_add(connection, case_id)
    if remark:
        first = reporters.update().filter_by(feedback=case_id, decides=True)
        connection.execute(first.values(said=f"{report_text}\n{remark}" if report_text else remark))
    add_photos(tx, case_id, new_photos)
    store.add_step(tx, case_id, Step.ADDED if remark else Step.PHOTO_ADDED)
    alarms.heed(tx, case_id, remark)


def check_can_add(connection: Connection, case_id: int) -> None:
    """Refuse an addition if the case has ended or already has the most that are allowed."""
    if store.get_case(connection, case_id).state not in OPEN:
        raise UserError("feedback.closed_to_additions")
    remarks = count_steps(connection, case_id)
    if remarks + count_steps(connection, case_id, Step.PHOTO_ADDED) >= MOST_ADDITIONS:
        raise UserError("feedback.many_additions", count=MOST_ADDITIONS)


def count_steps(connection: Connection, case_id: int, step: Step = Step.ADDED) -> int:
    query = select(func.count(steps.c.id)).filter_by(feedback=case_id, step=step)
    return connection.execute(query).scalar_one()


def split_remarks(report_text: str, added: int) -> tuple[str, list[str]]:
    """Split a reporter's text into the original report and its last `added` lines."""
    lines = report_text.split("\n") if report_text else []
    first_added = max(0, len(lines) - added)
    return "\n".join(lines[:first_added]), lines[first_added:]


def list_remarks(connection: Connection, case_id: int) -> list[str]:
    return split_remarks(_report_text(connection, case_id), count_steps(connection, case_id))[1]


def list_unread_remarks(connection: Connection, case_id: int) -> list[str]:
    """Return the remarks that the centre has neither relayed nor withheld."""
    unread = select(func.count(steps.c.id)).filter_by(feedback=case_id, step=Step.ADDED)
    unread = unread.where(_IS_UNREAD)
    report_text = _report_text(connection, case_id)
    _, remarks = split_remarks(report_text, connection.execute(unread).scalar_one())
    return remarks


def next_to_relay(connection: Connection, case: FeedbackCase) -> FeedbackCase:
    """Return whose words the centre reads next: a case's own, or those of one merged into it."""
    has_own = case.last_step in (Step.RESUMED, Step.REOPENED) or connection.scalar(
        select(cases.c.id).where(cases.c.id == case.id, _has_unread(cases.c.id))
    )
    waiting = _MERGED_TO_RELAY.with_only_columns(_merged.c.id).where(LED_FAMILY.c.main == case.id)
    first = waiting.order_by(_merged.c.urgent.desc(), _merged.c.id).limit(1)
    merged = None if has_own else connection.scalar(first)
    return store.get_case(connection, merged) if merged else case


def _report_text(connection: Connection, case_id: int) -> str:
    query = select(reporters.c.said).filter_by(feedback=case_id, decides=True)
    return connection.scalar(query) or ""
