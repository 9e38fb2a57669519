"""Whatever stands in a sheet and whatever is decided, reading ends and accounts for each row."""

from random import Random

import pytest

from hub.meeting.sitting.plan_checks import refuse_wrong_plan
from office.kit.tabular.review import KEEP, SKIP, Decisions, Review
from office.sessions.session.reading.commands import plan_of
from office.sessions.session.reading.headings import SCHEMA
from tests.office.sessions.session.reading.typed import LIST, PROGRAMME, TITLE, grid, read

# slow when traced, and other tests pass the same lines
pytestmark = [pytest.mark.slow, pytest.mark.no_cover]

CELLS = (
    "|||||<|^|1|1|2|3|2.1|I|a|-|nt|x|²|Lê Thị Diệu|Ông Ngô Bá Thiện|Hoa|Chủ tịch HĐND|"
    "Khách mời|Tổ 2|"
    "Tổng số 3|Người lập|Ghi chú|7h30|8h - 9h|14h⏎15h|Sáng 8/12|Chiều|31/12/9999|Ngày thứ hai|"
    "Báo cáo của UBND|Thông qua:⏎- A⏎- B|Giải lao|và kế hoạch|(|#REF!|Đã thôi"
)
SEEDS = [*range(10), *(pytest.param(seed, marks=pytest.mark.soak) for seed in range(10, 200))]


def sheet(dice: Random, table: str) -> str:
    rules, cells = SCHEMA.tables[table], CELLS.split("|")
    fields = ["order", rules.needed[0], *dice.sample(list(rules.columns), 2)]
    head = "|".join(map(rules.heading_of, fields))
    rows = ["|".join(dice.choices(cells, k=dice.randint(1, 5))) for _ in range(dice.randint(1, 7))]
    rows = [dice.choice([row] * 9 + [head, f"?{row}", f"~{row}", f"¶{row}"]) for row in rows]
    return TITLE + "\n".join([head] * (dice.random() < 0.8) + rows)


def decided(dice: Random, review: Review) -> Decisions:
    row, table = dice.choice(review.rows), dice.choice(review.tables)
    fields = list(SCHEMA.tables[row.table].columns)
    answers = {it.id: dice.choice(it.choices).value for it in review.questions}
    answers[dice.choice(review.rows).id] = dice.choice([KEEP, SKIP, "people", "delegates"])
    if dice.random() < 0.3:
        answers[table.id] = dice.choice([*SCHEMA.tables, SKIP])
        answers |= {it.id: dice.choice(fields) for it in table.columns}
    cells = {row.id: {dice.choice(fields): dice.choice(CELLS.split("|"))}}
    return Decisions(answers=answers, cells=cells)


@pytest.mark.parametrize("seed", SEEDS)
def test_what_is_acceptable_can_be_stored_and_no_row_vanishes(seed: int) -> None:
    dice = Random(seed)
    for table, beside in [("agenda", LIST), ("delegates", PROGRAMME)] * 15:
        typed = sheet(dice, table)
        sheets = grid(SCHEMA.tables[table].names[0], typed), beside
        first = read(*sheets)
        for reading in (first, read(*sheets, decisions=decided(dice, first.review))):
            if reading.acceptable:
                refuse_wrong_plan(plan_of(reading.plan))
                kept = [it for it in reading.review.rows if it.table == table and not it.why]
                assert len(kept) == len(getattr(reading.plan, table)), typed
                assert all(item.sitting for item in reading.plan.agenda), typed
