"""Reviews other bodies' acts: records a finding, follows the issuer's answer, and escalates it."""
