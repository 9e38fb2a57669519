"""The rules by which votes pass, as the office reads and writes them."""

from collections.abc import Mapping

from msgspec import Struct

from hub.errors import UserError
from hub.meeting.kinds import Base
from hub.meeting.rules.rule_book import OF_THE_LAW
from hub.meeting.rules.thresholds import (
    CONSEQUENCES,
    OF_CONSEQUENCES,
    RULES,
    as_counted,
    consequence_rules_of,
    needed,
    rules_of,
)
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Rule
from hub.web.typed_text import within
from office.kit.formats import parse_id, to_iso_date

NAME, CITATION = 200, 500
MOST = 1000


class RuleRow(Struct, frozen=True):
    """One version of a voting rule on the page.

    `own` says that it is not the law's. `needed` is the number of votes that it asks for, or None
    if that does not follow from the total of delegates.
    """

    rule: Rule
    own: bool
    in_force: bool
    needed: int | None


def rule_rows(meeting: Meeting, total: int) -> tuple[RuleRow, ...]:
    in_force = (*rules_of(meeting), *consequence_rules_of(meeting))
    laws = (law for law in (*RULES, *CONSEQUENCES) if law not in meeting.rules)
    return tuple(
        RuleRow(
            as_counted(rule),
            rule in meeting.rules,
            as_counted(rule) in in_force,
            None
            if rule.base is Base.PRESENT or rule.id in OF_CONSEQUENCES
            else needed(rule, total),
        )
        for rule in (*meeting.rules, *laws)
    )


def parse_rule_form(form: Mapping[str, str], meeting: Meeting, prefix: str) -> Rule:
    """Return the rule a form asks for; the id of a new one starts with `prefix`."""
    name = within(" ".join(form.get("name", "").split()), NAME)
    chosen = form.get("rule", "")
    if chosen not in OF_THE_LAW and chosen not in {rule.id for rule in meeting.rules}:
        chosen = _free_id(meeting, prefix)
    if form.get("base") not in set(Base):
        raise UserError("rule_without_citation")
    return Rule(
        id=chosen,
        name=name,
        numerator=_parse_positive(form, "numerator"),
        denominator=_parse_positive(form, "denominator"),
        at_least=form.get("reached", "") == "at_least",
        base=Base(form["base"]),
        citation=within(" ".join(form.get("citation", "").split()), CITATION),
        effective_from=to_iso_date(form.get("effective_from", "")),
    )


def with_rule(rules: tuple[Rule, ...], rule: Rule) -> tuple[Rule, ...]:
    """Return the council's rules with one more; the same rule of the same day is replaced."""
    return (*without_rule(rules, rule.id, rule.effective_from), rule)


def without_rule(rules: tuple[Rule, ...], name: str, day: str) -> tuple[Rule, ...]:
    """Return the council's rules without one version of one rule."""
    return tuple(rule for rule in rules if (rule.id, rule.effective_from) != (name, day))


def _parse_positive(form: Mapping[str, str], field: str) -> int:
    given = form.get(field, "").strip()
    if not (0 < parse_id(given) <= MOST):
        raise UserError("office.share_wrong", most=MOST)
    return int(given)


def _free_id(meeting: Meeting, prefix: str) -> str:
    taken = {rule.id for rule in meeting.rules}
    return next(name for number in range(1, 10_000) if (name := f"{prefix}-{number}") not in taken)
