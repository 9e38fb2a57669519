"""The ways by which packages leave and arrive, behind one port."""
