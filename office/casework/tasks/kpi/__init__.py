"""The KPI sheet: each figure of a year or quarter beside its target."""
