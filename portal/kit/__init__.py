"""Shared code for the portal's parts (its subpackages); see docs/contribute/portal-kit.md."""
