"""What `test_outside.py` shares with other tests."""

from tests.office.papers.signing.plugin import plugin_of


def signed_by(authority, pdf: bytes, *names: str) -> bytes:
    """Sign in a new field for each name, as most programs do."""
    for name in names:
        pdf = plugin_of(authority, name).add_signature(pdf, name, "SIGNED")
    return pdf
