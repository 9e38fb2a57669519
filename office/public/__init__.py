"""The office's side of the portal: what is published, and what citizens send through it.

- `citizen_inbox`: the clerk's inbox of what citizens send online
- `consultations`: public comments on drafts
- `delegate_messages`: voters' messages to a delegate
- `lost_codes`: replacing a code that a citizen has lost
- `news`: articles and standing pages
- `publishing`: what goes on the portal
- `rewording`: rewording texts that may give a name away
- `sender_data`: showing and correcting what is stored about a sender
- `submissions`: sealed storage, receipts and requests for erasure
- `subscriptions`: following a topic, and the daily digest
- `voter_questions`: voters' questions during a questioning session

It may import `kit`, `council`, `text`, `sessions`, `papers`, `planning`, `decisions`, `casework`
and `oversight`.
"""
