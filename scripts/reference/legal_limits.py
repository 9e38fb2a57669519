"""Makes the manual's tables of thresholds and time limits, in both languages."""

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
from scripts.reference.pages import Row, table, written

LAWS = {law.number: law for law in vars(laws).values() if isinstance(law, laws.Law)}


def english() -> str:
    return _page("en")


def vietnamese() -> str:
    return _page("vi")


def _page(language: str) -> str:
    words = written(Path(__file__).stem)[language]
    rules = (*rules_of(Meeting()), *consequence_rules_of(Meeting()), QUORUM)
    return str(words["page"]).format(
        thresholds=table(words["thresholds"], (_threshold(rule, language) for rule in rules)),
        limits=table(words["limits"], (_limit(limit, language) for limit in LIMITS)),
    )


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
