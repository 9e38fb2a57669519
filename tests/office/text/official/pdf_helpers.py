"""What `test_pdf.py` shares with other tests."""

from office.text.official.pdf.form import strips_of
from office.text.official.pdf.line_breaks import Typesetter
from office.text.official.pdf.strips import paginate


def measure(text, face):
    return len(text) * face.size * 0.16


def laid_out(paper):
    """Return pages as `paged` does, with letters that are all of one width."""
    return paginate(strips_of(Typesetter(measure), paper))
