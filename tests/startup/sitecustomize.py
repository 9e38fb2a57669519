"""Python runs this at its start, because `tests/support/failures.py` puts this folder on `PYTHONPATH`."""

import error_log

error_log.install()
