"""Random chains of acts, and a model that lives through them day by day.

Days are small numbers. Article 0 stands for an act as a whole. Nothing here imports the product.
"""

from collections.abc import Iterator
from random import Random
from typing import NamedTuple

DAYS, ARTICLES, NEVER = range(14), (1, 2, 3), 99
NOT_APPLIED = ("void", "annulled", "replaced", "lapsed", "expired", "suspended")


class Act(NamedTuple):
    first: int
    last: int
    starts: dict[int, int]  # by article, where it has its own day
    ends: dict[int, int]
    void: bool
    checked: bool
    absent: bool  # the library lacks it
    only_amends: bool  # as its title says


class Link(NamedTuple):
    source: int
    own: int  # the article that says so
    kind: str
    target: int
    article: int
    until: int
    is_local: bool = False  # it acts in one commune only
    last: int | None = None  # the last day that an amendment gives to the whole target


class Chain(NamedTuple):
    acts: list[Act]
    links: list[Link]


def random_chain(seed: int, *, void: bool = True) -> Chain:
    """Return acts that change earlier ones. They may take effect in any order."""
    random = Random(seed)

    def own_days(chance: float) -> dict[int, int]:
        return {it: random.choice(DAYS) for it in ARTICLES if random.random() < chance}

    acts = [
        Act(
            first=index + random.randrange(5),
            last=random.choice(DAYS) if random.random() < 0.15 else NEVER,
            starts=own_days(0.15),
            ends=own_days(0.08),
            void=random.random() < 0.07 and void,
            checked=random.random() < 0.93,
            absent=index == 0 and random.random() < 0.2,
            only_amends=random.random() < 0.3,
        )
        for index in range(random.randint(2, 6))
    ]
    links = []
    for source in range(1, len(acts)):
        for target in random.sample(range(source), min(source, random.randint(1, 2))):
            kind = random.choice(("amends", "amends", "suspends", "suspends", "annuls", "replaces"))
            article = random.choice(ARTICLES if kind == "amends" else (0, 0, 0, *ARTICLES))
            until = random.choice((NEVER, random.choice(DAYS))) if kind == "suspends" else NEVER
            links.append(Link(source, random.randint(0, 3), kind, target, article, until))
    return Chain(acts, links)


def with_limits(chain: Chain, seed: int) -> Chain:
    """Return a chain in which some links hold in one place or for a time, or move a last day."""
    random = Random(seed)

    def limited(link: Link) -> Link:
        begins = _first(chain.acts[link.source], link.own)
        if random.random() < 0.15:
            return link._replace(is_local=True)
        if link.kind != "amends" or chain.acts[link.target].absent:
            return link
        if random.random() < 0.15:
            return link._replace(until=random.choice(DAYS))
        return link._replace(last=random.choice((NEVER, *range(begins, begins + 6))))

    acts = [
        act._replace(last=act.first + random.randrange(2, 8)) if random.random() < 0.4 else act
        for act in chain.acts
    ]
    return Chain(acts, [limited(link) for link in chain.links])


def first_doubt(chain: Chain) -> int:
    """Return the first day on which a lawyer may have to say when an act of the chain ends."""
    for day, now, done, earlier in _live(chain):
        for link in (it for it in done if it.last is not None):
            begins = _first(now.acts[link.source], link.own)
            is_touched = any(it.target == link.source for it in done)
            is_new = link not in earlier.links
            is_late = is_new and (begins < day or earlier.acts[link.target].last < day - 1)
            if is_touched or is_late:
                return day
    return NEVER


def _live(chain: Chain) -> Iterator[tuple[int, Chain, set[Link], Chain]]:
    """Yield each day, the chain with that day's dates, what is done, and the same of the eve."""
    done: set[Link] = set()
    acts = list(chain.acts)
    for day in DAYS:
        earlier, now = Chain(list(acts), list(done)), Chain(acts, chain.links)
        done = {it for it in done if it.kind != "suspends" and day <= it.until}  # it stays done
        for link in reversed(chain.links):  # the newest act has the first word
            if day <= link.until and _applies(now, done, day, link.source, link.own):
                done.add(link)
            moves = [it for it in chain.links if it in done and it.last is not None]
            for move in sorted(moves, key=lambda it: _first(acts[it.source], it.own)):
                acts[move.target] = acts[move.target]._replace(last=move.last)
        yield day, now, done, earlier


def expected_statuses(chain: Chain) -> dict[tuple[int, int, int], str]:
    """Return the status of every article on every day, by day, act and article."""
    statuses = {}
    for day, now, done, _ in _live(chain):
        for index in range(len(chain.acts)):
            statuses |= {(day, index, it): _status(now, done, day, index, it) for it in ARTICLES}
    return statuses


def _first(act: Act, article: int) -> int:
    return act.starts.get(article, act.first)


def _kinds(done: set[Link], index: int, article: int) -> set[str]:
    here = (link for link in done if link.target == index and link.article in (0, article))
    return {f"{it.kind} locally" if it.is_local and it.kind != "amends" else it.kind for it in here}


def _applies(chain: Chain, done: set[Link], day: int, index: int, article: int) -> bool:
    act = chain.acts[index]
    is_stopped = act.void or _kinds(done, index, article) & {"annuls", "replaces", "suspends"}
    return not is_stopped and _first(act, article) <= day <= act.ends.get(article, act.last)


def _status(
    chain: Chain, done: set[Link], day: int, index: int, article: int, seen_by: Link | None = None
) -> str:
    act = chain.acts[index]
    counted = {link for link in done if not (seen_by and _overrules(chain, seen_by, link))}
    kinds, known = _kinds(counted, index, article), not act.absent
    amendments = [it for it in chain.links if it.source == index and it.kind == "amends"]
    lapsed = [link for link in amendments if not act.void and _has_lapsed(chain, done, day, link)]
    here = [link for link in amendments if link.own in (0, article)]
    is_all_lapsed = act.only_amends and amendments and lapsed == amendments
    conditions = {
        "void": known and act.void,
        "annulled": "annuls" in kinds,
        "replaced": "replaces" in kinds,
        "lapsed": is_all_lapsed or (here and all(it.own and it in lapsed for it in here)),
        "unchecked": known and not act.checked,
        "expired": known and act.ends.get(article, act.last) < day,
        "not_yet": known and day < _first(act, article),
        "suspended": "suspends" in kinds,
        "uncertain": act.absent,
        "partly_suspended": "suspends locally" in kinds,
        "partly_expired": kinds & {"annuls locally", "replaces locally"},
        "partly_lapsed": any(link in lapsed for link in here),
        "amended": "amends" in kinds,
    }
    return next((status for status, holds in conditions.items() if holds), "in_force")


def _has_lapsed(chain: Chain, done: set[Link], day: int, link: Link) -> bool:
    status = _status(chain, done, day, link.target, link.article, link)
    has_begun = _first(chain.acts[link.source], link.own) <= day
    return status in NOT_APPLIED or (status == "not_yet" and has_begun)


def _overrules(chain: Chain, amendment: Link, other: Link) -> bool:
    """Return whether an amendment puts back an article that was repealed before it."""
    earlier, later = (_first(chain.acts[it.source], it.own) for it in (other, amendment))
    return other.kind in ("annuls", "replaces") and other.article > 0 and earlier < later
