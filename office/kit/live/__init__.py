"""Redraws the open pages of the office when somebody changes what they show."""
