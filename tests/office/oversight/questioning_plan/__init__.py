"""Tests of what comes before and after questioning."""
