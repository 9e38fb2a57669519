"""Audio and video through a real hub, with scripted devices."""
