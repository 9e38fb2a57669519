"""Lists, installs, exports and removes the speech and similarity models."""

import json
from argparse import ArgumentParser, Namespace
from collections.abc import Callable
from functools import partial

from hub.catalogue import text
from hub.errors import UserError
from hub.progress import step
from hub.settings import Settings
from nghitruong.cli import (
    CommandError,
    Subparsers,
    command_parser,
    load_settings,
    path,
    terminal_language,
)
from office.administration.admin.models.install import install_choice, install_paths
from office.text.ml_models import store
from office.text.ml_models.archive import pack
from office.text.ml_models.choices import PURPOSES, Choice, choices_for
from office.text.ml_models.status import ModelStatus, model_status

type Action = Callable[[Settings, Namespace], None]

ATTEMPTS = 3


def add_parser(subparsers: Subparsers) -> None:
    about = _text("ml_models.cli")
    group = subparsers.add_parser("models", help=about, description=about)
    acts = group.add_subparsers(dest="act", metavar="ACT", required=True)
    command_parser(acts, "list", list_models, about="ml_models.cli_list")
    source = _act_parser(acts, "install", install).add_mutually_exclusive_group()
    source.add_argument("--model", metavar="NAME", help=_text("ml_models.cli_model"))
    about = _text("ml_models.cli_file")
    source.add_argument("--file", type=path, nargs="+", metavar="PATH", help=about)
    exporter = _act_parser(acts, "export", export)
    exporter.add_argument("file", type=path, metavar="FILE", help=_text("ml_models.cli_target"))
    _act_parser(acts, "remove", remove)


def _act_parser(acts: Subparsers, name: str, action: Action) -> ArgumentParser:
    parser = command_parser(acts, name, partial(_run, action), about=f"ml_models.cli_{name}")
    parser.add_argument("purpose", choices=PURPOSES, help=_text("ml_models.cli_purpose"))
    return parser


def _run(action: Action, arguments: Namespace) -> int:
    """Run an action, then print what is installed."""
    settings = load_settings(arguments.data)
    try:
        action(settings, arguments)
    except UserError as error:
        raise CommandError(error.reason, **error.values) from error
    status = model_status(settings, arguments.purpose)
    print(json.dumps(_as_dict(status), ensure_ascii=False) if arguments.json else _summary(status))
    return 0


def list_models(arguments: Namespace) -> int:
    settings = load_settings(arguments.data)
    statuses = [model_status(settings, purpose) for purpose in PURPOSES]
    if arguments.json:
        print(json.dumps([_as_dict(status) for status in statuses], ensure_ascii=False))
        return 0
    for status in statuses:
        print(_summary(status))
        for name, choice in choices_for(status.purpose).items():
            size = _text(
                "ml_models.size_and_licence", size=choice.megabytes, licence=choice.licence
            )
            print(f"  {name}: {size}\n    {_text(choice.quality)}")
    return 0


def install(settings: Settings, arguments: Namespace) -> None:
    choices = choices_for(arguments.purpose)
    if arguments.file:
        with step("progress.copy") as copying:
            install_paths(settings, arguments.purpose, arguments.file, copying.update)
    elif arguments.model is None:
        _download_default(settings, next(iter(choices.values())))
    elif choice := choices.get(arguments.model.lower().rpartition("/")[2]):
        _download(settings, choice)
    else:
        raise UserError("ml_models.unknown", name=arguments.model, names=", ".join(choices))


def _download_default(settings: Settings, default: Choice) -> None:
    """Keep a model that is installed, whichever it is."""
    folder = store.installed_folder(settings, default.purpose)
    if not folder or store.damaged_file(folder, checksums=True):
        _download(settings, default)


def _download(settings: Settings, choice: Choice, attempts: int = ATTEMPTS) -> None:
    from office.kit.jobs import Retry  # loads the database

    try:
        with step("ml_models.downloading", title=choice.title) as current:
            install_choice(
                settings, choice, lambda done, total: current.update(done // 10**6, total // 10**6)
            )
    except Retry:
        if attempts == 1:
            raise
        _download(settings, choice, attempts - 1)


def export(settings: Settings, arguments: Namespace) -> None:
    if not (folder := store.installed_folder(settings, arguments.purpose)):
        raise UserError("ml_models.not_installed")
    with step("progress.copy"), arguments.file.open("xb") as target:
        try:
            target.writelines(pack(folder))
            target.flush()
        except BaseException:
            arguments.file.unlink()
            raise


def remove(settings: Settings, arguments: Namespace) -> None:
    if not (settings.models_dir / arguments.purpose).exists():
        raise UserError("ml_models.not_installed")
    store.remove(settings, arguments.purpose)


def _summary(status: ModelStatus) -> str:
    purpose = _text(f"ml_models.purpose_{status.purpose}")
    lines = [f"{purpose} ({status.purpose}): {status.title(terminal_language())}"]
    if status.damaged_file:
        lines.append(_text("ml_models.install_again", file=status.damaged_file))
    if status.overridden:
        lines.append(_text("ml_models.overridden"))
    if status.old_processor:
        lines.append(_text("ml_models.old_processor"))
    if not status.has_library:
        lines.append(_text("ml_models.no_library"))
    return "\n".join(lines)


def _as_dict(status: ModelStatus) -> dict[str, object]:
    return {
        "purpose": status.purpose,
        "installed": status.name or None,
        "damaged_file": status.damaged_file,
        "overridden": status.overridden,
        "choices": [
            {
                "name": choice.name,
                "megabytes": choice.megabytes,
                "licence": choice.licence,
                "quality": _text(choice.quality),
            }
            for choice in choices_for(status.purpose).values()
        ],
    }


def _text(key: str, **values: object) -> str:
    return text(terminal_language(), key, **values)
