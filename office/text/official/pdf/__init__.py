"""Makes the PDF: lays text out in horizontal strips, fills pages with them, and writes PDF/A."""
