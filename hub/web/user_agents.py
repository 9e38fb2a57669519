"""Name a browser and its system in words that its owner would recognise."""

# The first match wins, because a browser also names those that it descends from.
_BROWSERS = {
    "Zalo": "Zalo",
    "coc_coc": "Cốc Cốc",
    "Edg": "Edge",
    "OPR/": "Opera",
    "SamsungBrowser": "Samsung Internet",
    "Firefox": "Firefox",
    "FxiOS": "Firefox",
    "Chrome": "Chrome",
    "CriOS": "Chrome",
    "Safari": "Safari",
}
_SYSTEMS = {
    "iPad": "iPad",
    "iPhone": "iPhone",
    "Android": "Android",
    "Windows": "Windows",
    "CrOS": "ChromeOS",
    "Macintosh": "Mac / iPad",  # an iPad's Safari calls itself a Mac
    "Linux": "Linux",
}


def browser_name(agent: str) -> str:
    """Return "Chrome, Windows" or the like for a user agent, leaving out what is not known."""
    found = (
        next((name for mark, name in names.items() if mark in agent), "")
        for names in (_BROWSERS, _SYSTEMS)
    )
    return ", ".join(filter(None, found))
