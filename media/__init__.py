"""The media process, a selective forwarding unit (SFU), and the tools for its recordings."""

import hub.aliases  # noqa: F401 - old module paths must work in a first import too
