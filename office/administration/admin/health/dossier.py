"""Word the technical part of the dossier that Decree 331/2026, Article 22, asks for.

The dossier describes the system for the approval of its security level. `DOTS` is a blank to be
filled in by hand.
"""

from collections.abc import Callable, Iterator
from functools import partial
from importlib.metadata import version
from urllib.parse import urlsplit

from sqlalchemy import func, select

from db.accounts import account
from hub.catalogue import text
from hub.settings import Settings
from hub.web.requests import PageRequest
from office.administration.admin.connections import declared_connections
from office.administration.admin.health.installation import Installation
from office.administration.admin.health.measures import LevelReport, Measure, Verdict
from office.administration.admin.health.support import distribution_name
from office.kit.council.profile import module_on
from office.kit.stored_settings.allowed import GROUPS
from office.kit.text import format_timestamp
from office.papers.registers.books import paper_mark
from office.text.official.document import (
    DOTS,
    Block,
    Paragraph,
    Printout,
    Style,
    Table,
    fact_paragraphs,
    hand_signers,
)
from office.text.official.texts import dated, place_of

type Translate = Callable[..., str]

ADDRESS_SUFFIXES = ("_url", "_host", "_issuer")
MODULES_WITH_PERSONAL_DATA = ("petitions", "letters", "feedback")
RISKS = ("account", "record", "disclosure", "outage", "malware")


def dossier(request: PageRequest, installation: Installation, level: LevelReport) -> Printout:
    """Return the dossier as a printout, with blanks for what only the council knows."""
    language = installation.language
    t = partial(text, language)
    settings, council = level.settings, request.site.council()
    blocks = (
        Paragraph(t("health.no_certification"), Style.BASIS),
        Paragraph(t("health.dossier_about"), Style.BASIS),
        *_overview(t, council, installation, settings),
        *_level(t, settings),
        Paragraph(t("health.dossier_measures"), Style.PART),
        Paragraph(level.summary(language)),
        _measures_table(t, level.measures),
        Paragraph(t("health.dossier_voting"), Style.HEADING),
        Paragraph(t("health.dossier_voting_reason")),
    )
    return Printout(
        kind=t("health.dossier_kind"),
        title=t("health.dossier_title", level=settings.security_level),
        council=council,
        dateline=f"{place_of(council) or DOTS}, {dated(request.today, language)}",
        signers=hand_signers(t("health.dossier_signer")),
        blocks=blocks,
        mark=paper_mark(request),
        made_at=request.now,
        language=language,
    )


def _overview(
    t: Translate, council: str, installation: Installation, settings: Settings
) -> Iterator[Block]:
    query = select(func.count(account.c.password), func.count(account.c.pin))
    ((staff, seats),) = installation.audit_rows(query.where(~account.c.closed))
    yield Paragraph(t("health.dossier_overview"), Style.PART)
    yield from fact_paragraphs(
        [
            (t("health.dossier_council"), " ".join(council.split()) or DOTS),
            (t("health.dossier_owner"), DOTS),
            (t("health.dossier_operator"), DOTS),
            (t("health.dossier_software"), f"Nghị Trường {version('nghitruong')}"),
            (t("health.dossier_system"), distribution_name() or DOTS),
            (t("health.dossier_users"), t("health.dossier_users_are", staff=staff, seats=seats)),
            (t("health.dossier_equipment"), DOTS),
            (t("health.dossier_as_of"), format_timestamp(installation.now)),
        ]
    )
    yield Paragraph(t("health.dossier_services"), Style.HEADING)
    heads = (t("health.dossier_service"), t("health.dossier_address"))
    yield Table(heads, tuple(_services(t, settings)), (1, 1))
    yield Paragraph(t("health.dossier_connections"), Style.HEADING)
    connections = tuple(_connections(t, settings))
    yield Table(heads, connections, (1, 1)) if connections else Paragraph(t("health.dossier_none"))


def _services(t: Translate, settings: Settings) -> Iterator[tuple[str, str]]:
    yield t("health.dossier_hub"), ", ".join(settings.public_origins)
    if settings.behind_proxy:
        yield t("health.dossier_proxy"), ", ".join(settings.trusted_proxies)
    if settings.portal != "off":
        yield t("health.dossier_portal"), settings.portal_url
    if settings.media != "off":
        yield t("health.dossier_media"), "UDP " + ", ".join(map(str, settings.media_ports))
    # Their URLs may hold passwords.
    yield t("health.dossier_database"), "PostgreSQL" if settings.database_url else "SQLite"
    if settings.redis_url:
        yield t("health.dossier_redis"), "Redis"


def _connections(t: Translate, settings: Settings) -> Iterator[tuple[str, str]]:
    for name, service in declared_connections().items():
        if service.is_set_up(settings):
            names = (setting for setting in GROUPS[name] if setting.endswith(ADDRESS_SUFFIXES))
            yield t(service.title), _hosts(*(getattr(settings, setting) for setting in names))
    if settings.sms_url:
        yield t("admin.group_sms"), _hosts(settings.sms_url)
    if settings.s3_bucket:
        yield t("health.dossier_bucket"), _hosts(settings.s3_endpoint)
    if settings.turn_urls:
        yield t("health.dossier_relays"), ", ".join(settings.turn_urls)


def _hosts(*addresses: str) -> str:
    """Return only the host names, because the rest of a URL may hold a key."""
    hosts = (urlsplit(value).hostname if "//" in value else value for value in addresses)
    return ", ".join(dict.fromkeys(filter(None, hosts)))


def _level(t: Translate, settings: Settings) -> Iterator[Block]:
    yield Paragraph(t("health.dossier_level"), Style.PART)
    yield from fact_paragraphs(
        [
            (t("health.dossier_level_chosen"), settings.security_level),
            (t("health.dossier_level_basis"), DOTS),
        ]
    )
    yield Paragraph(t("health.dossier_data"), Style.HEADING)
    for kind in ("meetings", "people", *filter(module_on, MODULES_WITH_PERSONAL_DATA)):
        yield Paragraph("- " + t(f"health.dossier_data_{kind}"))
    yield Paragraph(t("health.dossier_risks"), Style.HEADING)
    for risk in RISKS:
        yield Paragraph("- " + t(f"health.dossier_risk_{risk}"))


def _measures_table(t: Translate, measures: list[Measure]) -> Table:
    heads = ("number", "requirement", "verdict", "how")
    blank = f" {t('health.dossier_done')} {DOTS}"
    rows = tuple(
        (
            str(number),
            f"{measure.title} ({measure.source})",
            t(f"health.verdict_{measure.verdict}"),
            measure.description + (blank if measure.verdict is Verdict.COUNCIL else ""),
        )
        for number, measure in enumerate(measures, 1)
    )
    return Table(tuple(t(f"health.dossier_{head}") for head in heads), rows, (1, 4, 2, 7))
