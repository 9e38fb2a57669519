"""The recovery sheet's code, and the installation's keys sealed with it beside the backups.

The code is 120 random bits, so it needs no slow hash. It is kept with the keys that it protects.
"""

import os
import re
import secrets
from collections.abc import Iterable, Sequence, Set
from contextlib import suppress
from hashlib import sha256
from pathlib import Path

from msgspec import DecodeError, Struct, json, msgpack

from hub.auth import keys
from hub.errors import UserError

CODE_FILE = "recovery.key"
PRINTED_FILE = "recovery.printed"
FORMER_FILE = "recovery.former"  # replaced codes, so that what they sealed can be sealed anew
# Not the `encrypt-backups.waiting` of release 0.5.0, whose councils go on backing up meanwhile.
WILL_ENCRYPT_FILE = "encrypt-backups.required"
ENCRYPTS_FILE = "encrypt-backups.on"
SEALED_FILE = "nghitruong.keys-{}"  # by fingerprint, so that no other installation overwrites it
AUTHORITY_FILES = ("authority.key", "authority.pem")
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
    r"installation(-\w+)?\.key|authority\.(key|pem)|(recovery|installed)\.key"
    r"|recovery\.former|encrypt-backups\.on"
)


class Sheet(Struct, frozen=True):
    """A recovery sheet. Its `code` is empty where that is lost or can't be decrypted."""

    code: str
    printed: bool
    fingerprint: str

    @classmethod
    def of(cls, code: str, *, printed: bool) -> Sheet:
        return cls(code, printed, code_key(code).fingerprint if code else "")


class RecoveryState(Struct, frozen=True, kw_only=True):
    """An installation's sheets, the current one last, and whether it encrypts its backups."""

    sheets: tuple[Sheet, ...] = ()
    encrypts: bool = False
    will_encrypt: bool = False  # once a sheet is confirmed; until then no backup leaves the server

    @property
    def code(self) -> str:
        return self.sheets[-1].code if self.sheets else ""

    @property
    def is_printed(self) -> bool:
        return bool(self.code) and self.sheets[-1].printed

    @property
    def is_confirmed(self) -> bool:
        """Whether the current sheet is on paper, and backups are encrypted."""
        return self.is_printed and self.encrypts

    @property
    def paper_code(self) -> str:
        """The confirmed code that opens new backups, if there is one.

        Encrypted backups keep to the old sheet until the new one is confirmed.
        """
        valid = self.sheets if self.encrypts and self.code else self.sheets[-1:]
        return next((sheet.code for sheet in reversed(valid) if sheet.printed), "")


def read_state(keys_dir: Path) -> RecoveryState:
    """Return what one keys folder says. `hub.auth.shared_recovery` speaks for the installation."""
    former = []
    with suppress(OSError):
        former = _decode_former((keys_dir / FORMER_FILE).read_bytes())
    code = read_code(keys_dir)
    sheets = [sheet for sheet in former if sheet.code != code]
    if code or sheets:
        sheets.append(Sheet.of(code, printed=is_printed(keys_dir)))
    return RecoveryState(
        sheets=tuple(sheets),
        encrypts=encrypts_backups(keys_dir),
        will_encrypt=os.path.exists(keys_dir / WILL_ENCRYPT_FILE),
    )


def write_state(keys_dir: Path, state: RecoveryState) -> None:
    """Bring a keys folder up to date with the installation's state."""
    present = read_state(keys_dir)
    if state.code and state.sheets != present.sheets:
        _write_former(keys_dir, state.sheets[:-1])
        (keys_dir / PRINTED_FILE).unlink(missing_ok=True)
        keys.write_private(keys_dir / CODE_FILE, state.code.encode())
        if state.is_printed:
            keys.write_private(keys_dir / PRINTED_FILE, b"")
    if state.encrypts and not present.encrypts:
        start_encrypting(keys_dir)
    elif state.will_encrypt and not (state.encrypts or present.will_encrypt):
        encrypt_once_printed(keys_dir)


def _decode_former(content: bytes) -> list[Sheet]:
    with suppress(DecodeError, UnicodeDecodeError):
        printed = json.decode(content, type=dict[str, bool])
        return [Sheet.of(code, printed=printed[code]) for code in printed]
    return []


def _encode_former(sheets: Iterable[Sheet]) -> bytes:
    return json.encode({sheet.code: sheet.printed for sheet in sheets if sheet.code})


def _write_former(keys_dir: Path, sheets: Iterable[Sheet]) -> None:
    if known := [sheet for sheet in sheets if sheet.code]:
        keys.write_private(keys_dir / FORMER_FILE, _encode_former(known))


def create_code(keys_dir: Path) -> str:
    """Store a new code in place of any earlier one."""
    groups = []
    for position in range(GROUPS):
        start = "".join(secrets.choice(ALPHABET) for _ in range(GROUP_LENGTH - 1))
        groups.append(start + _check_character(start, position))
    code = "-".join(groups)
    _write_former(keys_dir, read_state(keys_dir).sheets)
    (keys_dir / PRINTED_FILE).unlink(missing_ok=True)
    keys.write_private(keys_dir / CODE_FILE, code.encode())
    return code


def read_code(keys_dir: Path) -> str:
    """Return the stored code, or "" if there is no valid one."""
    try:
        return parse_code((keys_dir / CODE_FILE).read_text("ascii", "replace"))
    except FileNotFoundError, PermissionError, UserError:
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
    """Note that the current code is on paper, which ends the earlier sheets."""
    former = read_state(keys_dir).sheets[:-1]
    keys.write_private(keys_dir / PRINTED_FILE, b"")
    _write_former(keys_dir, [Sheet.of(sheet.code, printed=False) for sheet in former])
    if (keys_dir / WILL_ENCRYPT_FILE).exists():
        start_encrypting(keys_dir)


def encrypt_once_printed(keys_dir: Path) -> None:
    """Mark a new installation, whose backups stay on the server until they are encrypted."""
    keys.write_private(keys_dir / WILL_ENCRYPT_FILE, b"")


def start_encrypting(keys_dir: Path) -> None:
    """Encrypt every later backup. The caller must know that a code on paper opens these keys."""
    keys.write_private(keys_dir / ENCRYPTS_FILE, b"")
    (keys_dir / WILL_ENCRYPT_FILE).unlink(missing_ok=True)


def encrypts_backups(keys_dir: Path) -> bool:
    """Return whether this folder has the switch that encrypts new backups."""
    return os.path.exists(keys_dir / ENCRYPTS_FILE)


def is_printed(keys_dir: Path) -> bool:
    """Return whether somebody has confirmed that the current code is on paper."""
    return os.path.exists(keys_dir / PRINTED_FILE) and bool(read_code(keys_dir))


def save_keys(
    keys_dir: Path,
    folder: Path,
    other_code_dir: Path | None = None,
    *,
    state: RecoveryState | None = None,
) -> None:
    """Seal the keys into a folder of backups, if there is a code and they are not there intact.

    Keys that only the folder still has are kept, and whatever a replaced code opens is sealed
    anew. A province's server seals a second copy with its own code, which is in `other_code_dir`.
    """
    state = state or read_state(keys_dir)
    code = read_code(other_code_dir) if other_code_dir else state.code
    files = _current_files(keys_dir, state) if code else {}
    if len(files.get(keys.FILE, b"")) != keys.TOKEN_BYTES:
        return
    name = SEALED_FILE.format(keys.Key(files[keys.FILE]).fingerprint)
    if other_code_dir:
        targets = [folder / f"{name}{end}-{sheet_number(code)}" for end in ("", ".copy")]
        _seal(targets, code, _spares_in(_unseal(file, code) for file in targets) | files)
        return
    found = _unseal_own(folder, state)
    files = _spares_in(found.values()) | files
    pending = [file for file in found if file.suffix.startswith(".new")]
    targets = sorted({folder / name, folder / f"{name}.copy", *found} - {*pending})
    if state.is_printed or not state.encrypts:
        _seal(targets, code, files)
        for file in {*pending, *folder.glob(f"{name}.new*")}:
            file.unlink(missing_ok=True)
        return
    _seal([folder / f"{name}.new", folder / f"{name}.new-copy"], code, files)
    if old := state.paper_code:  # until the new code is on paper, nothing else opens the backups
        _seal(targets, old, files | {CODE_FILE: old.encode()})


def are_saved(keys_dir: Path, folder: Path, state: RecoveryState | None = None) -> bool:
    """Return whether the sheet opens all current keys in a folder of backups."""
    state = state or read_state(keys_dir)
    code, current = state.paper_code or state.code, _current_files(keys_dir, state)
    if not code or len(current.get(keys.FILE, b"")) != keys.TOKEN_BYTES:
        return False
    # Version 0.4.0 kept no replaced code, so of its sheet only the sealed file can be seen.
    earlier = folder / SEALED_FILE.format(keys.Key(current[keys.FILE]).fingerprint)
    if state.encrypts and not (state.paper_code or earlier.is_file()):
        return False
    current[CODE_FILE] = code.encode()
    current.pop(FORMER_FILE, None)
    return any(current.items() <= files.items() for files in _unseal_all(folder, code).values())


def open_keys(
    folder: Path, code: str, used: Set[str] = frozenset(), history: Sequence[str] = ()
) -> dict[str, bytes]:
    """Return the key files that a code opens in a folder of backups, or raise UserError.

    They must include one of the `used` fingerprints: a province's code opens any council's keys.
    After a key was lost, no one set has all keys, so the newest gets the others' as spares.
    `history` has the fingerprints that the folder's backups name, in the order of their first use.
    """
    opened = _unseal_all(folder, code)
    matching = [file for file in opened if not used or used & fingerprints(opened[file])]
    if not matching:
        has_keys = any(folder.glob(SEALED_FILE.format("*")))
        raise UserError("doors.recovery_other_sheet" if has_keys else "doors.recovery_no_keys")

    def recency(file: Path) -> tuple[bool, int]:
        own = fingerprints(opened[file])
        is_superseded = any(own < fingerprints(opened[other]) for other in matching)
        return not is_superseded, max(
            (history.index(key) for key in own if key in history), default=-1
        )

    newest = opened[max(matching, key=recency)]
    wanted = used | fingerprints(newest)
    related = (
        files
        for files in opened.values()
        if files.get(CODE_FILE) == code.encode() or wanted & fingerprints(files)
    )
    return _spares_in(related) | newest


def opens_keys(folder: Path, code: str) -> bool:
    """Return whether a code opens any sealed keys in a folder of backups."""
    return bool(_unseal_all(folder, code))


def keys_under(folder: Path, code: str) -> list[keys.Key]:
    """Return every key that a code opens in a folder, whichever installation's it is."""
    return [*map(keys.Key, _spares_in(_unseal_all(folder, code).values()).values())]


def own_keys_in(folder: Path, state: RecoveryState) -> dict[str, bytes]:
    """Return, as spares, the installation's keys that any of its codes opens in a folder."""
    return _spares_in(_unseal_own(folder, state).values())


def foreign_seals(folder: Path, key: keys.Key, state: RecoveryState) -> list[Path]:
    """Return the sealed keys in a folder that are not known to be this installation's."""
    held = {known.fingerprint for known in key.with_fallbacks}
    own = tuple(map(SEALED_FILE.format, held | fingerprints(own_keys_in(folder, state))))
    return [file for file in folder.glob(SEALED_FILE.format("*")) if not file.name.startswith(own)]


def damaged_seals(folder: Path, code: str) -> list[str]:
    """Name the sealed files that a code does not open, although it opens their twins."""

    def pair(file: Path) -> str:
        return re.sub(r"[.-]copy", "", file.name)

    opened = _unseal_all(folder, code)
    pairs = set(map(pair, opened))
    sealed = sorted(folder.glob(SEALED_FILE.format("*")))
    return [file.name for file in sealed if file not in opened and pair(file) in pairs]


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
    replaced = read_state(keys_dir).sheets
    for name, content in files.items():
        keys.write_private(keys_dir / name, content)
    _write_former(keys_dir, [*replaced, *_decode_former(files.get(FORMER_FILE, b""))])
    mark_printed(keys_dir)


def add_missing_keys(keys_dir: Path, files: dict[str, bytes], code: str) -> list[str]:
    """Write the recovered files that a keys folder lacks, and return their names.

    The current key and sheet stay, since newer data depends on them.
    """
    present = read_state(keys_dir)
    wanted = _spares_in([files]) | {name: files[name] for name in files if name != FORMER_FILE}
    added = [
        name for name in wanted if name not in AUTHORITY_FILES and _is_lacking(keys_dir / name)
    ]
    # A hub that has lost its whole folder has made a new authority, which no device trusts.
    if CODE_FILE in added or not any((keys_dir / name).exists() for name in AUTHORITY_FILES):
        added += [name for name in AUTHORITY_FILES if name in wanted]
    for name in added:
        keys.write_private(keys_dir / name, wanted[name])
    recovered = _decode_former(files.get(FORMER_FILE, b""))
    if files.get(CODE_FILE) == code.encode():  # and not a province's
        recovered.append(Sheet.of(code, printed=True))
        if CODE_FILE in added:
            mark_printed(keys_dir)
    _write_former(keys_dir, [*recovered, *present.sheets[:-1]])
    return added


def _is_lacking(file: Path) -> bool:
    if file.name == CODE_FILE:
        return not read_code(file.parent)
    if not file.exists():
        return True
    return file.name.startswith("installation") and file.stat().st_size != keys.TOKEN_BYTES


def _current_files(keys_dir: Path, state: RecoveryState) -> dict[str, bytes]:
    present = keys_dir.iterdir() if keys_dir.is_dir() else ()
    files = {file.name: file.read_bytes() for file in present if _SAVED.fullmatch(file.name)}
    if given := os.environ.get(keys.VARIABLE):
        values = [bytes.fromhex(value) for value in given.split(",")]
        files |= {keys.SPARE.format(keys.Key(value).fingerprint): value for value in values}
        files[keys.FILE] = values[0]
    files.pop(FORMER_FILE, None)
    if state.code:
        files[CODE_FILE] = state.code.encode()
    if state.sheets[:-1]:
        files[FORMER_FILE] = _encode_former(state.sheets[:-1])
    if state.encrypts:
        files[ENCRYPTS_FILE] = b""
    return files


def _spares_in(sets: Iterable[dict[str, bytes]]) -> dict[str, bytes]:
    """Return every installation key in these sets of files, named as a spare."""
    found = (files[name] for files in sets for name in files if name.startswith("installation"))
    valid = (secret for secret in found if len(secret) == keys.TOKEN_BYTES)
    return {keys.SPARE.format(keys.Key(secret).fingerprint): secret for secret in valid}


def _seal(targets: Iterable[Path], code: str, files: dict[str, bytes]) -> None:
    for target in targets:
        if _unseal(target, code) != files:
            keys.write_private(target, code_key(code).seal(msgpack.encode(files)))


def _unseal_own(folder: Path, state: RecoveryState) -> dict[Path, dict[str, bytes]]:
    opened = (_unseal_all(folder, sheet.code) for sheet in state.sheets if sheet.code)
    return {file: files for by_file in opened for file, files in by_file.items()}


def _unseal_all(folder: Path, code: str) -> dict[Path, dict[str, bytes]]:
    sealed = filter(os.path.isfile, sorted(folder.glob(SEALED_FILE.format("*"))))
    return {file: files for file in sealed if (files := _unseal(file, code))}


def _unseal(file: Path, code: str) -> dict[str, bytes]:
    with suppress(OSError, ValueError), file.open("rb") as stream:
        content = code_key(code).unseal(stream.read(MAX_SEALED_BYTES))
        files = msgpack.decode(content, type=dict[str, bytes])
        return {name: files[name] for name in files if _SAVED.fullmatch(name)}
    return {}


def code_key(code: str) -> keys.Key:
    return keys.Key(sha256(code.encode()).digest())
