"""Open311 GeoReport v2, so that existing apps read and send reports; see docs/open311.md."""
