"""What publishing resolutions, promises and petitions has in common."""
