"""The office's side of the portal: what is published, and what citizens send through it.

It may import `kit`, `council`, `text`, `sessions`, `papers`, `planning`, `decisions`, `casework`
and `oversight`.
"""
