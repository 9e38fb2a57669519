"""The secretariat's desk before and after the sitting: documents, minutes, tasks."""

import hub  # noqa: F401 - it keeps NumPy from the libraries that write files
