"""The force of provisions in chains of acts, against a model and in single cases."""

from collections import Counter
from datetime import date, timedelta
from random import Random

import pytest
from msgspec.structs import replace
from sqlalchemy import true

from office.decisions.record.life.force import History, force_of
from office.decisions.record.life.matching import Reference
from office.decisions.record.life.operations import mark
from office.decisions.record.life.relation import Redating, Relation
from office.decisions.record.life.rules import (
    IN_FORCE,
    STATUSES,
    Stage,
    encode_origins,
    encode_places,
    entered_key,
)
from office.decisions.record.life.tables import entered, links
from office.decisions.record.resolutions.effect import Effects, load_history
from office.decisions.record.resolutions.register import IssuedResolution, load_issued
from office.papers.outgoing.operations import State
from office.sessions.documents.compare.clauses import Place
from tests.office.casework.tasks.workshop import Workshop
from tests.office.decisions.record.life.chains import (
    ARTICLES,
    DAYS,
    NEVER,
    Act,
    Chain,
    Link,
    expected_statuses,
    first_doubt,
    random_chain,
    with_limits,
)


def on(day):
    return None if day == NEVER else date(2020, 1, 1) + timedelta(days=day)


def place(article):
    return Place(str(article or ""))


def issued(number, act):
    title = "Sửa đổi quy định về phí" if act.only_amends else "Phí"
    state = State.ANNULLED if act.void else State.ISSUED
    facts = f"{number + 10}/2020/NQ-HĐND", on(0), title, True, on(act.first), on(act.last), state
    return IssuedResolution(number, *facts, kept=False, checked=act.checked)


def part(article):
    return {"part": f"Điều {article}", "places": (place(article),)} if article else {}


def redatings(link):
    day = on(link.last) or date.max if link.last is not None else None
    return (Redating(place(link.article), "ends", day=day),) if day else ()


def build(chain, offset=0):
    """Return the acts that the library has, and all relations."""
    acts = [issued(offset + index, act) for index, act in enumerate(chain.acts)]
    dates = [
        tuple(
            Relation(0, by.key, kind, Reference(""), **part(article), **{column: on(day)})
            for kind, column, days in (("starts", "day", act.starts), ("ends", "until", act.ends))
            for article, day in days.items()
            if not act.absent
        )
        for by, act in zip(acts, chain.acts, strict=True)
    ]
    made = [
        Relation(
            id,
            acts[link.source].key,
            link.kind,
            Reference(acts[link.target].notation, 2020),
            by=acts[link.source],
            until=on(link.until),
            meant=(acts[link.target].key,),
            origins=((place(link.own), place(link.article)),) if link.own else (),
            source_dates=dates[link.source],
            area="xã Vinh Phong" if link.is_local else "",
            redatings=redatings(link),
            **part(link.article),
        )
        for id, link in enumerate(chain.links)
    ]
    kept = [it for it, act in zip(acts, chain.acts, strict=True) if not act.absent]
    return kept, [*made, *(relation for own in dates for relation in own)]


def test_random_chains_agree_with_the_model():
    seen = Counter()
    for seed in range(200):
        chain = random_chain(seed)
        history = History(*build(chain))
        for (day, index, article), expected in expected_statuses(chain).items():
            force = force_of(history, entered_key(index), on(day), place(article), 0)
            assert force.status == expected, (seed, day, index, article)
            seen[expected] += 1
    assert len(seen) == 12
    assert min(seen.values()) > 50


def test_random_chains_with_limits_and_new_last_days_agree_with_the_model():
    seen = Counter()
    for seed in range(200):
        chain = with_limits(random_chain(seed), seed)
        history, doubt = History(*build(chain)), first_doubt(chain)
        unmoved = expected_statuses(
            Chain(chain.acts, [it._replace(last=None) for it in chain.links])
        )
        for (day, index, article), expected in expected_statuses(chain).items():
            status = force_of(history, entered_key(index), on(day), place(article), 0).status
            if day < doubt:
                assert status == expected, (seed, day, index, article)
                seen["moved"] += expected != unmoved[day, index, article]
            else:
                assert status not in IN_FORCE or expected in IN_FORCE, (seed, day, index, article)
                seen["doubted"] += status == "uncertain" != expected
            seen[expected] += 1
    assert all(seen[it] > 50 for it in ("moved", "doubted", "partly_expired", "partly_suspended"))


def test_an_act_is_plainly_in_force_only_if_all_its_articles_are():
    for seed in range(80):
        chain = random_chain(seed)
        history = History(*build(chain))
        for (day, index, article), status in expected_statuses(chain).items():
            if status != "in_force":
                whole = force_of(history, entered_key(index), on(day)).status
                assert whole != "in_force", (seed, day, index, article)


def store(tx, acts, relations):
    for act in acts:
        facts = {"notation": act.notation, "title": act.title, "checked": act.checked}
        tx.insert(entered, id=act.id, day=act.day, **facts)
        mark(tx, act.key, Stage.IN_FORCE, act.effective, "")
        if act.expires:
            mark(tx, act.key, Stage.EXPIRED, act.expires + timedelta(days=1), "")
    for it in relations:
        values = {"notation": it.cited.notation, "year": it.cited.year, "part": it.part}
        values |= {"places": encode_places(it.places), "origins": encode_origins(it.origins)}
        tx.insert(links, resolution=it.source, kind=it.kind, day=it.day, until=it.until, **values)


def statuses(history, key, questions):
    return [force_of(history, key, on(day), place(it), 0).status for day, it in questions]


def test_one_stored_act_is_loaded_with_all_that_bears_on_it(backoffice):
    chains = {10 * seed: random_chain(seed, void=False) for seed in range(1, 21)}
    with Workshop(backoffice).change() as tx:
        for offset, chain in chains.items():
            store(tx, *build(chain, offset))
        connection = tx.connection
        everything = load_history(connection, list(load_issued(connection, true(), true())))
        for offset, chain in chains.items():
            expected = expected_statuses(chain)
            for index, act in enumerate(chain.acts):
                key = entered_key(offset + index)
                cited = Reference(issued(offset + index, act).notation, 2020)
                effects = Effects(connection, [key], [cited] if act.absent else [])
                key = effects.find_absent(cited, "") if act.absent else key
                questions = [(day, article) for day in DAYS for article in ARTICLES]
                wanted = [expected[day, index, article] for day, article in questions]
                assert statuses(effects.history, key, questions) == wanted, (offset, index)
                assert statuses(everything, key, questions) == wanted, (offset, index)


def history_of(firsts, *made):
    """Each of `made` is the acting act, the kind and the other act."""
    acts = [Act(first, NEVER, {}, {}, False, True, False, False) for first in firsts]
    return build(Chain(acts, [Link(by, 0, kind, to, 0, NEVER) for by, kind, to in made]))


@pytest.mark.parametrize(
    ("firsts", "made", "expected"),
    [
        ((0, 1, 2), [(1, "annuls", 0), (2, "annuls", 1)], "annulled"),
        ((0, 3, 2), [(1, "annuls", 0), (2, "annuls", 1)], "in_force"),
        ((0, 1, 2), [(1, "suspends", 0), (2, "annuls", 1)], "in_force"),
        ((0, 9), [(1, "annuls", 0)], "in_force"),
        ((0, 1), [(1, "annuls", 0), (0, "annuls", 1)], "in_force"),
        ((1, 1), [(1, "annuls", 0), (0, "annuls", 1)], "uncertain"),
        ((0, 1), [(1, "suspends", 0), (0, "suspends", 1)], "uncertain"),
    ],
)
def test_what_happens_to_the_acting_act_counts(firsts, made, expected):
    assert force_of(History(*history_of(firsts, *made)), "n0", on(5)).status == expected


def test_a_repeal_that_was_itself_repealed_before_its_day_is_uncertain():
    acts, (first, second) = history_of((0, 1, 2), (1, "annuls", 0), (2, "annuls", 1))
    history = History(acts, [replace(first, day=on(4)), second])
    assert [force_of(history, "n0", on(day)).status for day in (3, 4)] == ["in_force", "uncertain"]


def test_an_amended_act_tells_that_the_amendment_was_repealed():
    history = History(*history_of((0, 1, 2), (1, "amends", 0), (2, "annuls", 1)))
    assert force_of(history, "n0", on(1)).undone == ()
    force = force_of(history, "n0", on(2))
    assert force.status == "amended"
    assert [(it.key, it.status, it.cause.source) for it in force.undone] == [
        ("n1", "annulled", "n2")
    ]


def test_any_cycles_end_in_a_status():
    for seed in range(60):
        random, chain = Random(seed), random_chain(seed)
        back = [it._replace(source=it.target, target=it.source) for it in chain.links]
        history = History(*build(Chain(chain.acts, chain.links + random.sample(back, len(back)))))
        assert all(force_of(history, key, on(12)).status in STATUSES for key in history.acts)


@pytest.mark.parametrize(("day", "status"), [(5, "not_yet"), (15, "in_force"), (25, "expired")])
def test_a_doubt_found_after_the_check_outweighs_the_acts_own_days(day, status):
    facts = "10/2020/NQ-HĐND", on(0), "Phí", True, on(10), on(20), State.ISSUED
    act = IssuedResolution(1, *facts, kept=False)
    assert force_of(History([act], []), act.key, on(day)).status == status
    doubted = replace(act, doubted=True)
    assert force_of(History([doubted], []), act.key, on(day)).status == "uncertain"
