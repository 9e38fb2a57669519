"""How search results and a delegate's screens name an act and its status."""

from collections.abc import Iterable
from itertools import islice

from hub.catalogue import text
from office.decisions.library.acts import Act, status_key
from office.decisions.library.draft_check.amendments import place_name
from office.decisions.library.search.provisions import Provision
from office.decisions.record.life.force import Force
from office.decisions.record.life.relation import Limit
from office.decisions.record.life.rules import ENDED
from office.decisions.record.resolutions.effect import Relation
from office.kit.search.sources import joined
from office.sessions.documents.compare.clauses import Place

MAX_REPEALED = 5  # one passage may list a hundred acts


def act_name(language: str, act: Act) -> str:
    return f"{text(language, f'life.kind_{act.kind}')} {act.number}".strip()


def act_origin(act: Act) -> str:
    return joined(act.issuer, f"{act.day:%d/%m/%Y}" if act.day else "")


def place_label(language: str, article: str, annex: int) -> str:
    return joined(
        text(language, "library.in_annex") if annex else "",
        article and text(language, "life.article", number=article),
    )


def status_label(language: str, act: Act) -> str:
    force = act.force()
    return joined(_badge(language, act, "", force), *_lapses(language, force))


def _badge(language: str, act: Act, place: str, force: Force) -> str:
    """Return a status after the name of its act and place.

    The name is needed because the badge may stand beside words about another act.
    """
    name = ", ".join(filter(None, (act.number or act_name(language, act), place)))
    is_proposed = any(doubt.proposed for doubt in force.doubts) and force.status not in ENDED
    return joined(
        f"{name}: {_status(language, force)}",
        text(language, "library.change_proposed") if is_proposed else "",
    )


def _status(language: str, force: Force) -> str:
    status = text(language, status_key(force.status))
    if force.status != "not_yet" or not force.starts:
        return ", ".join((status, *limit_labels(language, force.limits)))
    return f"{status}, {text(language, 'life.starts_on', day=f'{force.starts:%d/%m/%Y}')}"


def limit_labels(language: str, limits: Iterable[Limit]) -> list[str]:
    return [text(language, limit.key, value=limit.value) for limit in limits]


def _lapses(language: str, force: Force) -> list[str]:
    return [
        f"{lapse.number}: {_changed_by(language, lapse.cause)}"
        if lapse.cause
        else f"{lapse.number}: {text(language, status_key(lapse.status))}"
        for lapse in (*force.lapses, *force.undone)
    ]


def change_label(language: str, relation: Relation) -> str:
    return joined(
        relation.part,
        _changed_by(language, relation),
        *limit_labels(language, relation.limits),
        text(language, "life.proposed") if relation.proposed or relation.ambiguous else "",
    )


def _changed_by(language: str, relation: Relation) -> str:
    by = (relation.by.notation or relation.by.title) if relation.by else ""
    return f"{text(language, f'resolutions.by_{relation.kind}')} {by}"


def provision_label(language: str, provision: Provision) -> str:
    """Return the status of what a result quotes, with the acts that changed it or that it ends."""
    act, place, force = provision.act, provision.place, provision.force
    name = ""
    if force.status != act.status or (place.article and force.places):
        article = place_label(language, place.article, provision.passage.annex)
        name = place_name(place) if place.level > 1 else article
    repealed = (
        ", ".join(
            (
                f"{f'{repeal.part} {repeal.label}'.strip()}: {_changed_by(language, repeal)}",
                *limit_labels(language, repeal.limits),
            )
        )
        for repeal in provision.repeals
    )
    changes = (_changed_by(language, change) for change in force.changes)
    reasons = dict.fromkeys((*changes, *_lapses(language, force), *islice(repealed, MAX_REPEALED)))
    return joined(_badge(language, act, name, force), *reasons)


def article_label(language: str, act: Act, article: str, annex: int) -> str:
    """Return an article's status, unless the whole act is in force."""
    if not article or act.status == "in_force":
        return ""
    status = _status(language, act.force(Place(article), annex))
    return f"{place_label(language, article, annex)}: {status}"
