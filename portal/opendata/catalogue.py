"""The catalogue in DCAT-AP 3, which data portals harvest.

Each term of another vocabulary is given its class, so that a validator needs no network.
"""

from urllib.parse import quote

from rdflib import DCAT, DCTERMS, FOAF, RDF, RDFS, SKOS, Graph, Literal, Namespace, URIRef

from hub.catalogue import LANGUAGES, text
from office.decisions.record.archive import akoma
from office.public.publishing.editions import kind_on
from portal.opendata.datasets import DATASETS, Download
from portal.opendata.formats import TYPES, ending
from portal.opendata.published import PublicData

type Properties = dict[URIRef, URIRef | Literal | list[URIRef] | list[Literal]]

AUTHORITY = "http://publications.europa.eu/resource/authority"
MEDIA_TYPES = "http://www.iana.org/assignments/media-types"
VCARD = Namespace("http://www.w3.org/2006/vcard/ns#")
STANDARDS = {"Akoma Ntoso": akoma.NAMESPACE, "Popolo": "http://www.popoloproject.com/specs/"}


class Catalogue:
    """Builds the catalogue's RDF `graph` when it is created."""

    def __init__(self, public: PublicData) -> None:
        self.graph, self._url = Graph(), public.url
        self._council = akoma.NOT_IN_XML.sub(" ", public.council)
        self._licence = self._node(self._url("/data#terms"), DCTERMS.LicenseDocument)
        self._add(self._licence, {DCTERMS.description: self._words("opendata.terms")})
        self._page = self._node(self._url("/data"), FOAF.Document)
        publisher = self._node(self._url("/#council"), FOAF.Agent)
        self._shared: Properties = {
            DCTERMS.publisher: self._add(publisher, {FOAF.name: Literal(self._council)}),
            DCTERMS.language: self._term("language/VIE", DCTERMS.LinguisticSystem),
            DCTERMS.spatial: self._term("country/VNM", DCTERMS.Location),
        }
        self._contact = self._contact_point(public.look.email)
        self._catalogue()

    def _catalogue(self) -> None:
        themes = self._term("data-theme", SKOS.ConceptScheme)
        properties: Properties = {
            DCTERMS.title: self._words("opendata.catalogue_title"),
            DCTERMS.description: self._words("opendata.catalogue_about"),
            DCTERMS.license: self._licence,
            FOAF.homepage: self._page,
            DCAT.themeTaxonomy: self._add(themes, {DCTERMS.title: Literal("Data theme", "en")}),
            DCAT.dataset: [self._dataset(name) for name in DATASETS if kind_on(name)],
        }
        self._add(self._node(self._url("/data#catalogue"), DCAT.Catalog), self._shared | properties)

    def _dataset(self, name: str) -> URIRef:
        dataset = self._node(self._url(f"/data#{name}"), DCAT.Dataset)
        theme = self._term("data-theme/GOVE", SKOS.Concept)
        properties: Properties = {
            DCTERMS.identifier: Literal(str(dataset)),
            DCTERMS.title: self._words(f"opendata.set_{name}"),
            DCTERMS.description: self._words(f"opendata.about_{name}"),
            DCTERMS.accrualPeriodicity: self._term("frequency/UPDATE_CONT", DCTERMS.Frequency),
            DCTERMS.accessRights: self._term("access-right/PUBLIC", DCTERMS.RightsStatement),
            DCAT.keyword: self._words("opendata.council"),
            DCAT.theme: self._add(theme, {SKOS.prefLabel: self._words("opendata.theme")}),
            DCAT.landingPage: self._page,
            DCAT.contactPoint: self._contact,
            DCAT.distribution: [self._distribution(name, download) for download in DATASETS[name]],
        }
        return self._add(dataset, self._shared | properties)

    def _distribution(self, dataset: str, download: Download) -> URIRef:
        url, kind = self._node(self._url(download.path), RDFS.Resource), ending(download.path)
        properties: Properties = {
            DCTERMS.title: Literal(f"{download.path.rpartition('/')[2]} ({download.format})"),
            DCTERMS.license: self._licence,
            DCTERMS["format"]: self._term(f"file-type/{kind.upper()}", DCTERMS.MediaTypeOrExtent),
            DCAT.mediaType: self._node(f"{MEDIA_TYPES}/{TYPES[kind]}", DCTERMS.MediaType),
            DCAT.accessURL: url,
            DCAT.downloadURL: url,
        }
        if standard := STANDARDS.get(download.format):
            properties[DCTERMS.conformsTo] = self._node(standard, DCTERMS.Standard)
        return self._add(self._node(f"{url}#{dataset}", DCAT.Distribution), properties)

    def _contact_point(self, email: str) -> URIRef:
        properties: Properties = {
            VCARD.fn: Literal(self._council),
            VCARD.hasURL: URIRef(self._url("/")),
        }
        if email:
            properties[VCARD.hasEmail] = URIRef(f"mailto:{quote(email, safe='@+')}")
        return self._add(self._node(self._url("/#contact"), VCARD.Kind), properties)

    def _words(self, key: str) -> list[Literal]:
        return [
            Literal(text(language, key, council=self._council), language) for language in LANGUAGES
        ]

    def _term(self, name: str, kind: URIRef) -> URIRef:
        """Return a term of the EU's authority tables, declared with its class."""
        return self._node(f"{AUTHORITY}/{name}", kind)

    def _node(self, url: str, kind: URIRef) -> URIRef:
        return self._add(URIRef(url), {RDF.type: kind})

    def _add(self, subject: URIRef, properties: Properties) -> URIRef:
        for predicate, values in properties.items():
            for value in values if isinstance(values, list) else [values]:
                self.graph.add((subject, predicate, value))
        return subject


def catalogue(syntax: str, public: PublicData) -> bytes:
    return Catalogue(public).graph.serialize(format=syntax, encoding="utf-8")
