"""What `test_relations.py` shares with other tests."""

A, B, C = (f"Nghị quyết số 0{n}/201{n}/NQ-HĐND" for n in (1, 2, 3))
