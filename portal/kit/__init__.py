"""What the parts of the portal share; docs/portal-kit.md describes it."""
