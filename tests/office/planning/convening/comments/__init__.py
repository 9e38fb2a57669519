"""Tests of office/planning/convening/comments."""
