"""What `test_rules.py` shares with other tests."""

VOTE = {"kind": "vote", "rule": "majority_of_total", "total": "85", "present": "80",
        "for": "61", "against": "10", "abstain": " 9 "}  # fmt: skip
RATING = {"kind": "confidence_rating", "base": "valid", "total": "47", "valid": "46",
          "high": "19", "confidence": "2", "low": "25"}  # fmt: skip
TRUST = {"kind": "confidence_vote", "base": "total", "total": "85", "trust": "20",
         "no_confidence": "57"}  # fmt: skip
