"""The totals that a commune agrees to share. It needs the exchange, and not the centre.

The totals count sessions, resolutions, petitions and overdue work.
"""
