"""The recovery sheet's code, and the installation's keys sealed with it beside the backups.

The code is 120 random bits, so it needs no slow hash. It is kept with the keys that it protects.
"""

from __future__ import annotations

import os
import re
import secrets
from contextlib import suppress
from hashlib import sha256
from typing import TYPE_CHECKING

from msgspec import msgpack

from hub.auth import keys
from hub.meeting.base import UserError

if TYPE_CHECKING:
    from collections.abc import Set
    from pathlib import Path

CODE_FILE = "recovery.key"
PRINTED_FILE = "recovery.printed"
WILL_ENCRYPT_FILE = "encrypt-backups.waiting"  # for the sheet to be confirmed
ENCRYPTS_FILE = "encrypt-backups.on"
SEALED_FILE = "nghitruong.keys-{}"  # by fingerprint, so that no other installation overwrites it
PREPARING = ".restore-preparing"  # in the data folder, during a restore from the first-run page
CONFIRMED = ".restore-confirmed"
ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"  # Crockford's base 32
GROUPS = 6
GROUP_LENGTH = 5  # four random characters and a check character
MAX_SEALED_BYTES = 1 << 20
_LOOKALIKES = str.maketrans("OIL", "011")
_POLYNOMIAL = 0b100101
# Never `box-*.key`: with a backup, it would open the ballots of a secret vote.
_SAVED = re.compile(
    r"installation(-\w+)?\.key|authority\.(key|pem)|(recovery|installed)\.key|encrypt-backups\.on"
)


def create_code(keys_dir: Path) -> str:
    """Store a new code in place of any earlier one."""
    groups = []
    for position in range(GROUPS):
        start = "".join(secrets.choice(ALPHABET) for _ in range(GROUP_LENGTH - 1))
        groups.append(start + _check_character(start, position))
    code = "-".join(groups)
    (keys_dir / PRINTED_FILE).unlink(missing_ok=True)
    keys.write_private(keys_dir / CODE_FILE, code.encode())
    return code


def read_code(keys_dir: Path) -> str:
    """Return the stored code, or "" if there is no valid one."""
    try:
        return parse_code((keys_dir / CODE_FILE).read_text("ascii", "replace"))
    except (FileNotFoundError, PermissionError, UserError):
        return ""


def parse_code(typed: str) -> str:
    """Return a typed code as it is printed. Raise UserError, naming the group with a typo."""
    characters = re.sub(r"[\W_]", "", typed).upper().translate(_LOOKALIKES)
    if len(characters) != GROUPS * GROUP_LENGTH:
        raise UserError("doors.recovery_length", count=len(characters))
    groups = re.findall("." * GROUP_LENGTH, characters)
    for position, group in enumerate(groups):
        if set(group) - set(ALPHABET) or group[-1] != _check_character(group[:-1], position):
            raise UserError("doors.recovery_typo", group=position + 1)
    return "-".join(groups)


def _check_character(characters: str, position: int) -> str:
    """Evaluate a polynomial in GF(32), which detects any wrong character or swap of two."""
    value = position + 1
    for character in characters:
        value = (value ^ ALPHABET.index(character)) << 1
        if value >= len(ALPHABET):
            value ^= _POLYNOMIAL
    return ALPHABET[value]


def sheet_number(code: str) -> str:
    """Return a number that tells sheets apart and is not secret."""
    return code_key(code).fingerprint[:6].upper()


def mark_printed(keys_dir: Path) -> None:
    keys.write_private(keys_dir / PRINTED_FILE, b"")
    if (keys_dir / WILL_ENCRYPT_FILE).exists():
        start_encrypting(keys_dir)


def encrypt_once_printed(keys_dir: Path) -> None:
    """Make encryption the default of a new installation."""
    keys.write_private(keys_dir / WILL_ENCRYPT_FILE, b"")


def start_encrypting(keys_dir: Path) -> None:
    """Encrypt every later backup. The caller must know that a code on paper opens these keys."""
    keys.write_private(keys_dir / ENCRYPTS_FILE, b"")
    (keys_dir / WILL_ENCRYPT_FILE).unlink(missing_ok=True)


def encrypts_backups(keys_dir: Path) -> bool:
    """Return whether new backups are encrypted."""
    return (keys_dir / ENCRYPTS_FILE).exists()


def is_printed(keys_dir: Path) -> bool:
    """Return whether somebody has confirmed that the current code is on paper."""
    return (keys_dir / PRINTED_FILE).exists() and bool(read_code(keys_dir))


def save_keys(keys_dir: Path, folder: Path, other_code_dir: Path | None = None) -> None:
    """Seal the keys into a folder of backups, if there is a code and they are not there intact.

    A province's server seals a second copy with its own code, which is in `other_code_dir`.
    """
    code = read_code(other_code_dir or keys_dir)
    files = _current_files(keys_dir) if code else {}
    if len(files.get(keys.FILE, b"")) != keys.TOKEN_BYTES:
        return
    suffix = f"-{sheet_number(code)}" if other_code_dir else ""
    name = SEALED_FILE.format(keys.Key(files[keys.FILE]).fingerprint)
    # Until a new code is on paper, the old sheet is all that would open encrypted backups.
    is_pending = encrypts_backups(keys_dir) and not (other_code_dir or is_printed(keys_dir))
    for end in (".new", ".new-copy") if is_pending else ("", ".copy"):
        target = folder / f"{name}{end}{suffix}"
        if _unseal(target, code) != files:
            keys.write_private(target, code_key(code).seal(msgpack.encode(files)))
    if not (is_pending or other_code_dir):
        for file in folder.glob(f"{name}.new*"):
            file.unlink()


def are_saved(keys_dir: Path, folder: Path) -> bool:
    """Return whether the current code opens all current keys in a folder of backups."""
    code = read_code(keys_dir)
    return bool(code) and _current_files(keys_dir) in _unseal_all(folder, code)


def open_keys(folder: Path, code: str, used: Set[str] = frozenset()) -> dict[str, bytes]:
    """Return the key files that a code opens in a folder of backups, or raise UserError.

    They must include one of the `used` fingerprints: a province's code opens any council's keys.
    """
    opened = [
        files for files in _unseal_all(folder, code) if not used or used & fingerprints(files)
    ]
    if opened:
        return max(opened, key=len)  # a later set has the earlier keys as spares
    has_keys = any(folder.glob(SEALED_FILE.format("*")))
    raise UserError("doors.recovery_other_sheet" if has_keys else "doors.recovery_no_keys")


def fingerprints(files: dict[str, bytes]) -> set[str]:
    """Return the fingerprints of the installation's keys among these key files."""
    found = (content for name, content in files.items() if name.startswith("installation"))
    return {keys.Key(secret).fingerprint for secret in found if len(secret) == keys.TOKEN_BYTES}


def key_in(files: dict[str, bytes]) -> keys.Key | None:
    """Return the installation's key among these key files, with its spares."""
    found = (files[name] for name in sorted(files, reverse=True) if name.startswith("installation"))
    valid = [secret for secret in found if len(secret) == keys.TOKEN_BYTES]
    return keys.Key(*dict.fromkeys(valid)) if valid else None


def install_keys(keys_dir: Path, files: dict[str, bytes]) -> None:
    """Put recovered keys in place. A replaced installation key stays as a spare."""
    if (keys_dir / keys.FILE).exists():
        with suppress(keys.BadKey):
            keys.load_key(keys_dir, {})  # writes the spare
    for name, content in files.items():
        keys.write_private(keys_dir / name, content)
    mark_printed(keys_dir)


def _current_files(keys_dir: Path) -> dict[str, bytes]:
    files = {
        file.name: file.read_bytes() for file in keys_dir.iterdir() if _SAVED.fullmatch(file.name)
    }
    if given := os.environ.get(keys.VARIABLE):
        values = [bytes.fromhex(value) for value in given.split(",")]
        files |= {keys.SPARE.format(keys.Key(value).fingerprint): value for value in values}
        files[keys.FILE] = values[0]
    return files


def _unseal_all(folder: Path, code: str) -> list[dict[str, bytes]]:
    sealed = filter(os.path.isfile, folder.glob(SEALED_FILE.format("*")))
    return [files for file in sealed if (files := _unseal(file, code))]


def _unseal(file: Path, code: str) -> dict[str, bytes]:
    with suppress(OSError, ValueError), file.open("rb") as stream:
        content = code_key(code).unseal(stream.read(MAX_SEALED_BYTES))
        files = msgpack.decode(content, type=dict[str, bytes])
        return {name: files[name] for name in files if _SAVED.fullmatch(name)}
    return {}


def code_key(code: str) -> keys.Key:
    return keys.Key(sha256(code.encode()).digest())
