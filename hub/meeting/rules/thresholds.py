"""When a vote passes: the rules of the law and of the council, in whole numbers only."""

from collections.abc import Iterable

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.kinds import Base, Choice
from hub.meeting.rules import laws
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Rule

# A council's own version has no entry. Journals store a rule without its article.
_ARTICLES: dict[Rule, str] = {}


def _law(
    name: str, share: str, law: laws.Law, article: str = "", *, base: Base = Base.TOTAL
) -> Rule:
    """Return a rule of the law, its sum written as the law reads: `>1/2`, `>=2/3`."""
    at_least = share.startswith(">=")
    numerator, denominator = share.lstrip(">=").split("/")
    rule = Rule(
        id=name,
        numerator=int(numerator),
        denominator=int(denominator),
        at_least=at_least,
        base=base,
        citation=law.number,
        effective_from=law.since,
    )
    _ARTICLES[rule] = article
    return rule


def article_of(rule: Rule) -> str:
    """Return the article of one of the law's rules, such as `35(2)`, or else an empty text."""
    return _ARTICLES.get(rule, "")


MAJORITY_OF_TOTAL = _law("majority_of_total", ">1/2", laws.LOCAL_GOVERNMENT, "35(2)")
TWO_THIRDS_OF_TOTAL = _law("two_thirds_of_total", ">=2/3", laws.LOCAL_GOVERNMENT, "35(2)")
ONE_THIRD_OF_TOTAL = _law("one_third_of_total", ">=1/3", laws.LOCAL_GOVERNMENT, "34")
MORE_THAN_TWO_THIRDS_OF_REMAINING = _law(
    "more_than_two_thirds_of_remaining",
    ">2/3",
    laws.LOCAL_GOVERNMENT,
    "49(2)(b)",
    base=Base.REMAINING,
)
RULES = (
    MAJORITY_OF_TOTAL,
    TWO_THIRDS_OF_TOTAL,
    MORE_THAN_TWO_THIRDS_OF_REMAINING,
    ONE_THIRD_OF_TOTAL,
    _law(
        "more_than_two_thirds_of_remaining",
        ">2/3",
        laws.LOCAL_GOVERNMENT_MARCH_2025,
        base=Base.REMAINING,
    ),
    _law("majority_of_total", ">1/2", laws.LOCAL_GOVERNMENT_2015),
    _law("two_thirds_of_total", ">=2/3", laws.LOCAL_GOVERNMENT_2015),
    _law("one_third_of_total", ">=1/3", laws.LOCAL_GOVERNMENT_2015),
)
# What follows from a confidence rating (Art. 12) or a confidence vote (Art. 17), of the ballots
# returned (Art. 19(3)). No vote is opened under these.
RATING_MAY_RESIGN = _law("rating_may_resign", ">1/2", laws.CONFIDENCE, "12(2)", base=Base.RETURNED)
RATING_DISMISSAL = _law("rating_dismissal", ">=2/3", laws.CONFIDENCE, "12(3)", base=Base.RETURNED)
CONFIDENCE_VOTE_DISMISSAL = _law(
    "confidence_vote_dismissal", ">1/2", laws.CONFIDENCE, "17", base=Base.RETURNED
)
CONSEQUENCES = (RATING_MAY_RESIGN, RATING_DISMISSAL, CONFIDENCE_VOTE_DISMISSAL)
# The council's own choice: neither the law nor the model regulations give a session a quorum.
QUORUM = Rule(id="quorum", numerator=2, denominator=3, at_least=True)
# Stored sessions may hold a version of the last, which the law no longer has.
OF_CONSEQUENCES = frozenset((*(rule.id for rule in CONSEQUENCES), "confidence_vote_may_resign"))


def needed(rule: Rule, base: int) -> int:
    """Return the smallest number in favour that passes."""
    whole, rest = divmod(rule.numerator * base, rule.denominator)
    if rule.at_least and rest == 0:
        return whole
    return whole + 1


def passes(rule: Rule, in_favour: int, base: int) -> bool:
    """Say whether so many in favour pass."""
    reached, asked = rule.denominator * in_favour, rule.numerator * base
    return reached >= asked if rule.at_least else reached > asked


def breaks_tie(rule: Rule, in_favour: int, against: int, base: int, casting: Choice | None) -> bool:
    """Say whether a body split in half on a simple majority, with the casting vote in favour."""
    simple = 2 * rule.numerator == rule.denominator
    return simple and 2 * in_favour == 2 * against == base and casting is Choice.FOR


def percent(part: int, whole: int) -> int:
    """Return hundredths of a per cent, half up (7176 is 71.76 %); of nobody it is nothing."""
    return (20_000 * part + whole) // (2 * whole) if whole else 0


def rules_of(meeting: Meeting) -> tuple[Rule, ...]:
    """Return the rules a vote of this session may be decided by, one of each id."""
    ids = dict.fromkeys(rule.id for rule in (*meeting.rules, *RULES))
    result = (in_force(meeting, value) for value in ids if value not in OF_CONSEQUENCES)
    return tuple(rule for rule in result if rule)


def consequence_rules_of(meeting: Meeting) -> tuple[Rule, ...]:
    """Return the rules of this session for what follows from ratings and confidence votes."""
    result = (in_force(meeting, rule.id) for rule in CONSEQUENCES)
    return tuple(rule for rule in result if rule)


def in_force(meeting: Meeting, name: str) -> Rule | None:
    """Return the version of a rule in force when the session begins, the council's own first."""
    day = meeting.session.starts[:10]
    rule = newest(meeting.rules, name, day) or newest((*RULES, *CONSEQUENCES), name, day)
    return rule and as_counted(rule)


def as_counted(rule: Rule) -> Rule:
    """Consequences count ballots, even where a council's own version names all delegates."""
    return replace(rule, base=Base.RETURNED) if rule.id in OF_CONSEQUENCES else rule


def rule_named(meeting: Meeting, name: str) -> Rule:
    """Return the rule of this id that is in force when the session begins."""
    for rule in rules_of(meeting):
        if rule.id == name:
            return rule
    raise UserError("unknown_rule")


def newest(rules: Iterable[Rule], name: str, day: str) -> Rule | None:
    """Return the newest version that was in force on a day; without a day, the newest."""
    versions = [
        rule for rule in rules if rule.id == name and (not day or rule.effective_from <= day)
    ]
    return max(versions, key=lambda rule: rule.effective_from, default=None)
