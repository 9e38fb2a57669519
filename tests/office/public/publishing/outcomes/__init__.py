"""What the office adds to resolutions, promises and petitions."""
