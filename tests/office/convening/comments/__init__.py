"""Tests of office/convening/comments."""
