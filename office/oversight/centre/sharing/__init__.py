"""The totals that a commune agrees to share. It needs the exchange, and not the centre."""
