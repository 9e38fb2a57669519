"""One search over all that the portal's parts show."""
