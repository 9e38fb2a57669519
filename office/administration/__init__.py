"""Setting up and running an installation, and changes that reach into every subject.

- `admin`: settings, backups, health, the audit log
- `delegation`: the National Assembly delegation, and switching to its workspace
- `deleting`: deleting a session that never opened
- `parting`: parting two namesakes who were taken for one person
- `profile`: the council's name and the modules that it uses
- `setup`: the first-run guide

It may import `kit`, `council`, `text`, `sessions`, `papers`, `planning`, `decisions`, `casework`,
`oversight`, `public` and `home`.
"""
