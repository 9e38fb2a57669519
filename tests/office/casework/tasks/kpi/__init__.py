"""Tests of the KPI sheet."""
