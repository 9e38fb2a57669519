"""News, permanent information pages ("standing pages") and the sitemap."""
