"""Tests of portal/communes."""
