"""Old Python names that a release offered, for modules written against that release.

Type checkers do not see these names, so our own code cannot use them by accident.
`tests/releases/api.txt` lists what must keep working.
"""

import sys
from collections.abc import Callable, Sequence
from functools import wraps
from importlib import import_module
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from pkgutil import resolve_name
from types import ModuleType

MODULES = {
    "hub.auth.doors": "hub.auth.service",
    "hub.meeting.eyes": "hub.meeting.viewers",
    "hub.web.asking": "hub.web.requests",
    "hub.web.pages": "hub.web.access",
    "hub.web.visit": "hub.web.users",
    "media.recorder": "media.recording.recorder",
    "office.assignments.views": "office.assignments.lists",
    "office.feedback.receiving": "office.feedback.intake",
    "office.guests.form": "office.guests.forms",
    "office.kit.acts.once": "office.kit.acts.idempotency",
    "office.kit.apart": "office.kit.processes",
    "office.kit.files.receiving": "office.kit.files.upload_jobs",
    "office.kit.files.sealing": "office.kit.files.encryption",
    "office.kit.files.sniffing": "office.kit.files.file_types",
    "office.kit.form_marks": "office.kit.fingerprints",
    "office.kit.handing_over": "office.kit.unit_merge",
    "office.kit.jobs.telling": "office.kit.jobs.display",
    "office.kit.lists.exporting": "office.kit.lists.exporter",
    "office.kit.lists.views": "office.kit.lists.saved_views",
    "office.kit.live.listening": "office.kit.live.sockets",
    "office.kit.makers": "office.kit.processes",
    "office.kit.register.pages": "office.kit.register.views",
    "office.kit.striking": "office.kit.redaction",
    "office.kit.written": "office.kit.formats",
    "portal.council.frame": "portal.council.layout",
    "portal.kit.visit": "portal.kit.requests",
    "portal.live.showing": "portal.live.public_state",
    "portal.receipts.views": "portal.receipts.rendering",
}

# By current module: an old name or `Class.attribute`, and its new name, which is
# `module:name` if it has moved.
NAMES = {
    "hub.auth.audit": {"By": "ActingUser"},
    "hub.clock": {"hall_time": "localtime"},
    "hub.meeting.base": {
        "Asked": "CommandContext",
        "NotFound": "hub.errors:NotFound",
        "Refused": "hub.errors:UserError",
        "UserError": "hub.errors:UserError",
    },
    "hub.meeting.viewers": {"Eyes": "ViewerKind"},
    "hub.web.requests": {
        "Ask": "PageRequest",
        "PageRequest.by": "acting_user",
        "PageRequest.show": "render",
        "PageRequest.go": "redirect",
        "PageRequest.here": "user",
        "PageRequest.ticked": "form_lists",
    },
    "hub.web.users": {"Here": "User", "Site.doors": "auth"},
    "office.kit.acts": {
        "Done": "ActionSummary",
        "act_key": "submission_key",
        "act_once": "run_idempotent",
        "changes_of": "undoable_changes",
        "done_by": "get_action_summary",
        "undo_within": "undo_action",
        "was_sent": "is_resubmission",
    },
    "office.kit.acts.idempotency": {"act_key": "submission_key", "act_once": "run_idempotent"},
    "office.kit.acts.undo": {"changes_of": "undoable_changes", "done_by": "get_action_summary"},
    "office.kit.derived_columns": {"keys_of": "derived_values"},
    "office.kit.files.content": {"read_kept": "read_stored_file", "key_of": "storage_key"},
    "office.kit.files.encryption": {"unsealed": "decrypt_file"},
    "office.kit.files.store": {"key_of": "storage_key"},
    "office.kit.files.upload_jobs": {"joined": "open_upload"},
    "office.kit.fingerprints": {"mark_of": "fingerprint_of"},
    "office.kit.formats": {"number": "format_number"},
    "office.kit.link_keys": {"Keys": "LinkKeys"},
    "office.kit.lists": {"change_views": "update_saved_views", "keys_of": "derived_values"},
    "office.kit.lists.page": {"FIELDS": "MAX_FORM_FIELDS", "ids_in": "parse_ids"},
    "office.kit.lists.saved_views": {"change_views": "update_saved_views"},
    "office.kit.redaction": {"strike": "redact_rows"},
    "office.kit.register.history": {"story_of": "format_history"},
    "office.kit.rendering": {"day": "format_iso_date", "show": "render"},
    "office.kit.roles": {
        "CARDS": "CARD_ISSUERS",
        "COUNTING": "VOTE_COUNT_ROLES",
        "HANDS_ON": "OPERATORS",
        "HEARING": "RECORD_READERS",
        "LOOKING": "OFFICE_AND_CHAIR",
        "QUESTIONING": "QUESTION_TIME_ROLES",
        "RECORDING": "RECORD_KEEPERS",
        "SETTLING": "ORGANIZERS_AND_CHAIR",
        "SET_UP": "ORGANIZERS",
        "TRYING": "OFFICE_AND_DESK",
    },
    "office.kit.unit_merge": {
        "hand_over": "reassign_rows",
        "of_body": "belongs_to_body",
        "rows_of": "select_rows",
    },
    "office.paperwork.drafts": {"Draft": "PaperDraft"},
    "portal.council.layout": {"show_page": "render_page"},
    "portal.kit.intake": {"standing": "read_key_status"},
    "portal.kit.rendering": {"show": "render"},
    "portal.kit.requests": {
        "Visit": "PortalRequest",
        "PortalRequest.go": "redirect",
        "PortalRequest.ticked": "form_lists",
    },
    "portal.live.public_state": {"Shown": "LiveView", "shown_to": "get_live_view"},
}

_ASK = {"ask": "request"}
_C = {"c": "tx"}
_VISIT = {"visit": "request"}
_TYPED = {"typed": "raw_value"}

# By current module: a function or method, and its renamed parameters.
KEYWORDS = {
    "office.kit.acts": {
        "act_key": _ASK,
        "act_once": _ASK,
        "changes_of": {"act": "key"},
        "done_by": _ASK,
        "undo_within": _ASK,
        "was_sent": _ASK,
    },
    "office.kit.acts.bulk": {"Bulk.start": _C | _ASK},
    "office.kit.acts.idempotency": {"act_key": _ASK, "act_once": _ASK},
    "office.kit.acts.undo": {"changes_of": {"act": "key"}, "done_by": _ASK},
    "office.kit.changes": {"change": {"by": "acting_user"}, "change_within": {"by": "acting_user"}},
    "office.kit.download": {"download": _ASK},
    "office.kit.files.attachments": {"Attachments.panel": _ASK, "attach": _C},
    "office.kit.files.content": {"send_file": _ASK},
    "office.kit.files.evidence": {"Evidence.send": _ASK},
    "office.kit.files.uploads": {"start_upload": _ASK | {"then": "job_kind"}},
    "office.kit.fingerprints": {"mark_of": {"thing": "value"}},
    "office.kit.forms.fields": {
        "ChoiceField.parse": _TYPED,
        "DateField.parse": _TYPED,
        "EmailField.parse": _TYPED,
        "NumberField.parse": _TYPED,
        "PhoneField.parse": _TYPED,
    },
    "office.kit.imports.importer": {
        "Importer.waiting": _ASK,
        "Importer.today": _ASK,
        "Importer.add_all": _C,
        "Importer.reader": _ASK,
    },
    "office.kit.jobs.display": {"describe": _ASK, "recent_jobs": _ASK},
    "office.kit.lists": {"change_views": _ASK},
    "office.kit.lists.exporter": {"Exporter.start": _ASK},
    "office.kit.lists.page": {"ListPage.__init__": _ASK, "chosen_ids": _ASK},
    "office.kit.lists.saved_views": {"change_views": _ASK},
    "office.kit.register.history": {"story_of": _ASK},
    "office.kit.register.register": {
        "Register.filled": _ASK,
        "Register.visible": _ASK,
        "Register.rows": {"action": "policy"},
        "Register.double_of": _ASK,
        "Register.add": _C,
        "Register.update": _C,
    },
    "office.kit.register.views": {"register_slice": {"it": "register"}},
    "office.kit.rendering": {"show": _ASK},
    "office.kit.rights.actors": {"actor_of": _ASK},
    "office.kit.rights.rules": {
        "may": {"action": "policy", "thing": "row"},
        "require": {"action": "policy", "thing": "row"},
    },
    "office.kit.rights.sql": {"permitted": {"action": "policy"}},
    "office.kit.unit_merge": {"hand_over": _C, "rows_of": _C},
    "portal.council.layout": {"show_page": _VISIT},
    "portal.council.paging": {"Paged.__init__": _VISIT},
    "portal.kit.intake": {"Intake.report": _VISIT, "Intake.join": _VISIT},
    "portal.kit.rendering": {"status_of": {"refusal": "error"}, "show": _VISIT},
    "portal.live.public_state": {"shown_to": _VISIT},
}


def install() -> None:
    """Make the old names importable. Nothing is loaded until somebody asks for it."""
    sys.meta_path.insert(0, _AliasFinder())


class _AliasFinder:
    def find_spec(
        self, name: str, path: Sequence[str] | None, target: ModuleType | None = None
    ) -> ModuleSpec | None:
        if name in MODULES and not PathFinder.find_spec(name, path):
            return ModuleSpec(name, _MovedModuleLoader(name, __file__))
        if name in NAMES or name in KEYWORDS:
            spec = PathFinder.find_spec(name, path)
            if spec and spec.origin:
                spec.loader = _OldNamesLoader(name, spec.origin)
            return spec
        return None


class _MovedModuleLoader(SourceFileLoader):
    def exec_module(self, module: ModuleType) -> None:
        sys.modules[self.name] = import_module(MODULES[self.name])


class _OldNamesLoader(SourceFileLoader):
    def exec_module(self, module: ModuleType) -> None:
        super().exec_module(module)
        for path, new in NAMES.get(self.name, {}).items():
            owner, name = _owner_and_name(module, path)
            setattr(owner, name, resolve_name(new) if ":" in new else getattr(owner, new))
        for path, keywords in KEYWORDS.get(self.name, {}).items():
            owner, name = _owner_and_name(module, path)
            setattr(owner, name, _accept_keywords(getattr(owner, name), keywords))


def _owner_and_name(module: ModuleType, path: str) -> tuple[object, str]:
    class_name, _, name = path.rpartition(".")
    return getattr(module, class_name) if class_name else module, name


def _accept_keywords(function: Callable[..., object], keywords: dict[str, str]) -> object:
    @wraps(function)
    def wrapper(*args: object, **kwargs: object) -> object:
        for old, new in keywords.items():
            if old not in kwargs:
                continue
            if not args and function.__code__.co_posonlyargcount:
                args = (kwargs.pop(old),)
            else:
                kwargs[new] = kwargs.pop(old)
        return function(*args, **kwargs)

    vars(wrapper)["renamed_keywords"] = keywords
    return wrapper
