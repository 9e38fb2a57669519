"""Setting up and running an installation, and changes that reach into every subject.

It may import `kit`, `council`, `text`, `sessions`, `papers`, `planning`, `decisions`, `casework`,
`oversight`, `public` and `home`.
"""
