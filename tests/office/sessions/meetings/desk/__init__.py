"""Tests of holding a body's meeting with one laptop."""
