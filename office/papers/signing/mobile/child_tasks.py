"""What a child process does for phone signing. The libraries load inside the function.

It is fit if its certificate is in force, trusted and meant for signing.
"""

from contextlib import suppress

from hub.errors import UserError
from office.papers.signing.child_tasks import Occasion
from office.papers.signing.mobile.services import Credential


def choose_credential(listed: list[Credential], occasion: Occasion) -> tuple[Credential, bool]:
    """Return the holder's newest fit credential, and whether its certificate is for tests."""
    from office.papers.signing.pdf.certificates import is_test, load_chain, name_in, require_fit

    own = []
    for credential in listed:
        with suppress(UserError):
            chain = load_chain(credential.chain)
            if is_test(chain[0]) or occasion.holder.is_named(name_in(chain[0].subject)):
                own.append((chain, credential))
    own.sort(key=lambda pair: pair[0][0].not_valid_before, reverse=True)
    errors = []
    for chain, credential in own:
        try:
            require_fit(chain, occasion.holder, occasion.settings)
        except UserError as error:
            errors.append(error)
        else:
            return credential, is_test(chain[0])
    # The account's owner is not named, or this would look up any citizen number.
    raise errors[0] if errors else UserError("mobile.no_certificate", name=occasion.holder.name)
