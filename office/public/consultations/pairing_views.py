"""The page on which the clerk confirms which consulted article became which adopted one."""

from starlette.responses import Response

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.fingerprints import fingerprint_of
from office.public.consultations import operations, queries
from office.public.consultations.access import PATH, get_consultation
from office.public.consultations.outcomes import Outcomes
from office.public.consultations.rules import propose_pairs
from office.public.consultations.views import page

MAX_FIELDS = 1000  # one for each article


def show(request: PageRequest, refusal: UserError | None = None) -> Response:
    consultation = get_consultation(request.db, request)
    parts = [part for part in queries.parts_of(request.db, consultation.id) if part.key]
    outcome = Outcomes(request.db, request.now).issued(consultation)
    if outcome is None or not (adopted := outcome.parts):
        return page(request, "pairing", consultation=consultation, adopted=[], refusal=refusal)
    confirmed = outcome.pairs
    return page(
        request,
        "pairing",
        consultation=consultation,
        parts=parts,
        adopted=adopted,
        confirmed=confirmed is not None,
        pairs=propose_pairs(parts, adopted) if confirmed is None else confirmed,
        seen=fingerprint_of((outcome.fingerprint, confirmed)),
        refusal=refusal,
    )


def confirm(request: PageRequest) -> Response:
    """Save the pairs, unless the adopted text or the stored pairs have changed meanwhile."""

    def save(tx: Change) -> int:
        consultation = get_consultation(tx.connection, request)
        outcome, form = Outcomes(tx.connection, request.now).issued(consultation), request.form
        if not outcome or form.get("seen") != fingerprint_of((outcome.fingerprint, outcome.pairs)):
            raise UserError("changed_meanwhile")
        keys = (part.key for part in queries.parts_of(tx.connection, consultation.id) if part.key)
        pairs = {key: form.get(f"became-{key}", "missing") for key in keys}
        if not set(pairs.values()) <= {"", *(part.key for part in outcome.parts)}:
            raise UserError("changed_meanwhile")
        operations.confirm_pairs(tx, consultation.id, outcome, pairs)
        return consultation.id

    try:
        return request.redirect(f"{PATH}/{run_idempotent(request, save)}/pairing")
    except UserError as error:
        return show(request, error)
