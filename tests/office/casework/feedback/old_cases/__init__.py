"""Tests of `office/casework/feedback/old_cases`."""
