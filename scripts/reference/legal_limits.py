"""Makes the manual's tables of laws, thresholds and time limits, in both languages."""

from collections.abc import Iterable, Iterator
from datetime import date
from functools import partial
from pathlib import Path

from hub.catalogue import text
from hub.meeting.rules import laws
from hub.meeting.rules.thresholds import QUORUM, article_of, consequence_rules_of, rules_of
from hub.meeting.rules.time_limits import LIMITS, Limit, citation_of
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Rule
from nghitruong.cli.rules import share
from scripts.reference.pages import Row, require_same, table, written

NAME = Path(__file__).stem
LAWS = {law.number: law for law in vars(laws).values() if isinstance(law, laws.Law)}


def english() -> str:
    return _page("en")


def vietnamese() -> str:
    return _page("vi")


def _page(language: str) -> str:
    words = written(NAME)[language]
    rules = (*rules_of(Meeting()), *consequence_rules_of(Meeting()), QUORUM)
    return str(words["page"]).format(
        laws=table(words["laws"], _laws(rules, language)),
        thresholds=table(words["thresholds"], (_threshold(rule, language) for rule in rules)),
        limits=table(words["limits"], (_limit(limit, language) for limit in LIMITS)),
    )


def _laws(rules: Iterable[Rule], language: str) -> Iterator[Row]:
    """Yield a row for each cited law. A translated title is followed by the official one."""
    data = written(NAME)
    cited = {rule.citation for rule in rules if rule.citation in LAWS}
    cited |= {limit.law.number for limit in LIMITS if limit.law}
    cited |= {limit.also[0].number for limit in LIMITS if limit.also}
    require_same(NAME, cited, data["laws"])
    for number, law in data["laws"].items():
        title = law["vi"] if language == "vi" else f"{law[language]} (*{law['vi']}*)"
        yield law.get("number", number), title, data["read"][law["read"]][language]


def _threshold(rule: Rule, language: str) -> Row:
    t, law = partial(text, language), LAWS.get(rule.citation)
    return (
        t("words.setting.quorum_needed" if rule is QUORUM else f"words.rule.{rule.id}"),
        f"{share(rule)} ({t(f'rules.base.{rule.base}')})",
        laws.cite(law, article_of(rule), language) if law else t("deadlines.own_choice"),
        _since(law),
    )


def _limit(limit: Limit, language: str) -> Row:
    t = partial(text, language)
    unit = "deadlines.unit_working" if limit.working else "deadlines.unit_calendar"
    basis = citation_of(limit, language) or t("deadlines.own_choice")
    return (
        t(f"deadlines.rule_{limit.code}"),
        f"{limit.days} {t(unit, count=limit.days)}",
        f"{basis}. **{t('deadlines.unverified')}**" if limit.unverified else basis,
        _since(limit.law),
    )


def _since(law: laws.Law | None) -> str:
    return f"{date.fromisoformat(law.since):%d/%m/%Y}" if law else ""
