"""Replaces what the slices add to a hook."""

from office.kit.registry import implementations_of


def implement(monkeypatch, caller, hook, *values):
    """Let the module `caller` find only these values for a hook."""

    def replaced(asked, *among):
        return list(values) if asked is hook else implementations_of(asked, *among)

    monkeypatch.setattr(f"{caller}.implementations_of", replaced)
