"""The stages and relations of resolutions. Their pages are in `office.oversight.supervision.life`."""
