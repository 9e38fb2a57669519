"""The KPI sheet: each figure of a year or quarter beside its target.

A measure is one indicator, counted as a `part` that met it out of a `whole`.
"""
