"""What a dishonest voter makes of her own credential and a colleague's ballot."""

from hub.verifiable.group import ORDER, ZERO, add, base, packed, pieces, times
from nghitruong.demo.box.voter import cast

SEED, PROVER = b"s" * 32, b"p" * 32
LIES = ([2, 0, 0], [5, -4, 0], [1, 1, 0], [0, 0, 0], [100, 0, 0], [-1, 1, 1])


def forgeries(election, secret, colleagues):
    """Return false ballots of three choices by their names."""
    honest, mine = cast(election, secret, [0, 1, 0], SEED, PROVER), base(secret)
    noise = (base(9), times(9, election.key)) * 3
    shaken = b"".join(map(add, pieces(colleagues[32:224]), noise, strict=False)) + colleagues[224:]
    last = int.from_bytes(honest[-32:], "little")
    return {
        "copied": mine + colleagues[32:],
        "re-randomised": mine + shaken,
        "re-randomised in the colleague's name": colleagues[:32] + shaken,
        "columns exchanged": mine + honest[96:160] + honest[32:96] + honest[160:],
        "a colleague's proofs": honest[:224] + colleagues[224:],
        "of another vote": cast(election._replace(id=SEED), secret, [0, 1, 0], SEED, PROVER),
        "to another key": cast(election._replace(key=base(3)), secret, [0, 1, 0], SEED, PROVER),
        "not on the roll": cast(election, secret + 1, [0, 1, 0], SEED, PROVER),
        "a scalar plus the order": honest[:-32] + (last + ORDER).to_bytes(32, "little"),
        "the identity": mine + ZERO + honest[64:],
        "longer": honest + packed(0),
        "shorter": honest[:-32],
        "empty": b"",
        **{f"encrypts {bits}": cast(election, secret, bits, SEED, PROVER) for bits in LIES},
        **{f"bit {bit} flipped": flipped(honest, bit) for bit in range(255, 8 * len(honest), 256)},
    }


def flipped(ballot, bit):
    return (int.from_bytes(ballot, "little") ^ 1 << bit).to_bytes(len(ballot), "little")
