"""Tests of portal/promises."""
