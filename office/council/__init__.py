"""Who the council is: its bodies, delegates and accounts, and the places and time limits it uses.

- `accounts`: accounts, devices and displays; closing an account
- `deadlines`: legal time limits and working days
- `maps`: villages and the province's map
- `places`: communes and their former names
- `roster`: terms, delegates, suspensions
- `sso`: single sign-on
- `units`: committees, groups and departments, their posts, deputies and mergers

It may import only `kit`.
"""
