"""All that needs pyHanko or draws. Only child processes and commands import it.

A PDF's *revision* is one update appended to it. *Proofs* are the authorities' answers that a
certificate is not revoked.
"""

import logging

# pyHanko's tracebacks stay out of the log: they quote files and servers' answers.
for _name in ("pyhanko", "pyhanko_certvalidator"):
    logging.getLogger(_name).setLevel(logging.CRITICAL)
