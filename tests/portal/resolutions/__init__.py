"""Tests of portal/resolutions."""
