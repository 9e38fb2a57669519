"""Voters' messages to a delegate, tracked until answered or taken up."""
