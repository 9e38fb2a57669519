"""Sends notices by the Zalo messenger to those who agree. A message reveals no case's content."""
