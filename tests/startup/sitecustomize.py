"""Python runs this first, since `tests/support/failures.py` puts this folder on `PYTHONPATH`."""

import error_log

error_log.install()
