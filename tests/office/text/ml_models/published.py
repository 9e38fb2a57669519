"""A tiny sentence encoder, and a server on this machine that publishes it as Hugging Face does."""

import hashlib
import io
import json
from contextlib import contextmanager, suppress
from functools import cache
from http.server import BaseHTTPRequestHandler, HTTPServer
from threading import Thread
from zipfile import ZIP_DEFLATED, ZipFile

from office.text.ml_models import choices

WORDS = ["?", "đường", "hỏng", "thiếu", "nước", "sạch"]
WIDTH = 32
LAYER = "encoder.layer.0"
WEIGHTS = "model.safetensors"
CONFIG = {
    "model_type": "bert",
    "num_hidden_layers": 1,
    "num_attention_heads": 1,
    "hidden_act": "relu",
    "layer_norm_eps": 1e-12,
    "vocab_size": len(WORDS),
}


def tiny_weights():
    import numpy as np

    rows = {"word": len(WORDS), "position": 128, "token_type": 2}
    shapes = {f"embeddings.{name}_embeddings.weight": (n, WIDTH) for name, n in rows.items()}
    inputs = [f"attention.self.{part}" for part in ("query", "key", "value")]
    for name in (*inputs, "attention.output.dense", "intermediate.dense", "output.dense"):
        shapes |= {f"{LAYER}.{name}.weight": (WIDTH, WIDTH), f"{LAYER}.{name}.bias": WIDTH}
    for name in ("embeddings", f"{LAYER}.attention.output", f"{LAYER}.output"):
        shapes |= {f"{name}.LayerNorm.weight": WIDTH, f"{name}.LayerNorm.bias": WIDTH}
    random = np.random.default_rng(1)
    return {name: random.normal(0, 0.5, shape).astype("<f4") for name, shape in shapes.items()}


@cache
def tiny_files():
    index, numbers = {}, b""
    for name, tensor in tiny_weights().items():
        offsets = [len(numbers), len(numbers) + tensor.nbytes]
        index[name] = {"dtype": "F32", "shape": tensor.shape, "data_offsets": offsets}
        numbers += tensor.tobytes()
    head = json.dumps(index).encode()
    vocabulary = {word: id for id, word in enumerate(WORDS)}
    tokenizer = {
        "pre_tokenizer": {"type": "Whitespace"},
        "model": {"type": "WordLevel", "vocab": vocabulary, "unk_token": "?"},
    }
    return {
        "config.json": json.dumps(CONFIG).encode(),
        "tokenizer.json": json.dumps(tokenizer).encode(),
        WEIGHTS: len(head).to_bytes(8, "little") + head + numbers,
    }


def zipped(files, folder="", compression=ZIP_DEFLATED):
    content = io.BytesIO()
    with ZipFile(content, "w", compression) as archive:
        for name, file in files.items():
            archive.writestr(folder + name, file)
    return content.getvalue()


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        name = self.path.rpartition("/")[2]
        content = self.server.files[name]
        if self.server.status:
            self.reply(self.server.status, {"content-type": "text/html"})
        elif self.path.startswith("/storage/"):
            self.send_file(name, content)
        elif self.path.startswith("/tests/tiny/resolve/main/"):
            in_git = hashlib.sha1(b"blob %d\0" % len(content) + content)
            digest = (hashlib.sha256(content) if name == WEIGHTS else in_git).hexdigest()
            self.reply(302, {"location": f"/storage/{name}", "x-linked-etag": f'"{digest}"'})
        else:
            self.reply(404, {})

    do_HEAD = do_GET

    def send_file(self, name, content):
        start = (
            int(self.headers.get("range", "0").removeprefix("bytes=").rstrip("-"))
            if self.server.ranges
            else 0
        )
        self.reply(
            206 if start else 200, {"content-length": len(content) - start, "etag": "0" * 64}
        )
        if self.command == "GET":
            self.server.sent.append((name, start))
            with suppress(ConnectionError):
                self.wfile.write(self.server.once.pop(name, content)[start:])

    def reply(self, status, headers):
        self.send_response_only(status)
        for name, value in headers.items():
            self.send_header(name, value)
        self.end_headers()


class ModelServer(HTTPServer):
    def __init__(self):
        super().__init__(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.files = dict(tiny_files())
        self.once = {}  # what is sent in place of a file, one time
        self.sent = []
        self.status = 0
        self.ranges = True
        self.choice = choices.Choice(
            name="multilingual-minilm",
            purpose="similarity",
            title="Tiny",
            repository="tests/tiny",
            licence="MIT",
            megabytes=1,
            files={name: hashlib.sha256(file).hexdigest() for name, file in self.files.items()},
        )


@contextmanager
def publishing(monkeypatch):
    """Serve the tiny model, and list it in place of the real one."""
    with ModelServer() as server:
        listed = [*choices.choices_for("speech").values(), server.choice]
        monkeypatch.setattr(choices, "all_choices", lambda: listed)
        monkeypatch.setenv("NGHITRUONG_MODELS_URL", server.url)
        Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield server
        finally:
            server.shutdown()
