"""Lists resolutions and the law library's acts for the office's publishing page."""

from msgspec.structs import replace
from sqlalchemy import Connection, Engine

from hub.settings import Settings
from hub.web.requests import PageRequest
from office.public.publishing.editions import EditionDraft
from office.public.publishing.kinds import Kind, Offer, make_offers
from office.public.publishing.outcomes.work import files_of
from office.public.publishing.personal_passages import passages_of_file
from office.public.publishing.resolutions.drafts import Register, drafts
from office.public.publishing.resolutions.library_texts import flagged_paragraphs, with_text
from office.public.publishing.resolutions.shapes import RESOLUTIONS, PublishedResolution, Wording


def draft_of(resolution: PublishedResolution) -> EditionDraft:
    sources: list[PublishedResolution | Wording] = [resolution, *resolution.wordings]
    letter = resolution.correction.pdf if resolution.correction else ""
    return EditionDraft(
        title=resolution.label,
        day=resolution.day,
        content=resolution,
        items=[(source.session, source.item) for source in sources if source.session],
        files=[*filter(None, [resolution.pdf, letter]), *files_of(resolution.tasks)],
    )


def add_library_texts(request: PageRequest, chosen: list[Offer]) -> list[Offer]:
    """Add the library's text to each offer, for its preview and the check for personal data.

    An offer that may no longer be public loses its draft.
    """
    acts = Register(request.db, request.today, [offer.key for offer in chosen]).open
    expanded = [
        _with_text(request.db, offer, acts[offer.key].key)
        if offer.key in acts
        else replace(offer, draft=None)
        for offer in chosen
    ]
    return [_with_passages(request, offer) for offer in expanded]


def _with_passages(request: PageRequest, offer: Offer) -> Offer:
    """Return the offer with the passages of its PDFs that may give a private person's data."""
    if not (offer.draft and isinstance(content := offer.draft.content, PublishedResolution)):
        return offer
    passages = passages_of_resolution(request.site.office, request.site.auth.settings, content)
    flagged = dict.fromkeys(passages, "publishing.file_text")
    return replace(offer, fixed_texts={**offer.fixed_texts, **flagged})


def passages_of_resolution(
    office: Engine, settings: Settings, it: PublishedResolution
) -> list[str]:
    """Return the flagged passages of a resolution's signed PDF and its letter of correction."""
    pdfs = filter(None, (it.pdf, it.correction.pdf if it.correction else ""))
    return [passage for pdf in pdfs for passage in passages_of_file(office, settings, pdf)]


def _with_text(connection: Connection, offer: Offer, act: str) -> Offer:
    """Return the offer with the library's text in its preview, and any personal data flagged."""
    if not (offer.draft and isinstance(content := offer.draft.content, PublishedResolution)):
        return offer
    flagged = dict.fromkeys(flagged_paragraphs(connection, content, act), "publishing.act_text")
    return replace(offer, fixed_texts=flagged, preview=with_text(connection, content, act))


offers = make_offers(lambda connection, request: drafts(connection, request.today), draft_of)
KIND = Kind(
    RESOLUTIONS, "outcomes.resolutions", offers, "outcomes/resolution.html", add_library_texts
)
