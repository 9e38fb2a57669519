"""The council's public website."""

import hub  # noqa: F401 - it keeps NumPy from the libraries that write files
