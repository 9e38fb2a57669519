"""Converted models compute what the published ones do."""

import pickle
import unicodedata
from pathlib import Path
from zipfile import ZIP_STORED, ZipFile

import numpy as np
import pytest

from hub.errors import UserError
from hub.settings import Settings
from office.administration.admin.models.install import install_paths
from office.decisions.record.transcripts import sample
from office.text.ml_models.conversion.convert import convert
from office.text.ml_models.conversion.pytorch import read_pytorch
from office.text.ml_models.encoder import Encoder
from office.text.ml_models.store import model_folder
from tests.office.decisions.record.transcripts.reciting import reciting_model
from tests.office.text.ml_models.published import (
    LAYER,
    WIDTH,
    WORDS,
    tiny_files,
    tiny_weights,
    zipped,
)
from tests.support.real_models import install_real_model

# Written by `torch.save` of PyTorch 2.13, from the tensors that its test expects.
SAVED_BY_PYTORCH = Path(__file__).with_name("tensors.bin")


def reference_vector(text):
    """BERT's forward pass and mean pooling, in NumPy."""
    weights = tiny_weights()

    def linear(x, name):
        return x @ weights[f"{LAYER}.{name}.weight"].T + weights[f"{LAYER}.{name}.bias"]

    def norm(x, name):
        x = (x - x.mean(1, keepdims=True)) / x.std(1, keepdims=True)
        return x * weights[f"{name}.LayerNorm.weight"] + weights[f"{name}.LayerNorm.bias"]

    ids = [WORDS.index(word) for word in text.split()[:128]]
    rows = {"word": ids, "position": slice(len(ids)), "token_type": 0}
    x = sum(weights[f"embeddings.{name}_embeddings.weight"][at] for name, at in rows.items())
    x = norm(x, "embeddings")
    query, key, value = (linear(x, f"attention.self.{part}") for part in ("query", "key", "value"))
    scores = np.exp(query @ key.T / WIDTH**0.5)
    attended = scores / scores.sum(1, keepdims=True) @ value
    x = norm(x + linear(attended, "attention.output.dense"), f"{LAYER}.attention.output")
    x = norm(x + linear(linear(x, "intermediate.dense").clip(0), "output.dense"), f"{LAYER}.output")
    return x.mean(0) / np.linalg.norm(x.mean(0))


def test_the_encoder_agrees_with_a_forward_pass(tmp_path):
    for name, content in tiny_files().items():
        (tmp_path / name).write_bytes(content)
    convert("similarity", tmp_path, tmp_path / "converted")
    # 8-bit arithmetic differs between processors, and is coarse for such narrow, random weights.
    encoder = Encoder(tmp_path / "converted", compute_type="float32")
    texts = ["thiếu nước sạch", "đường hỏng " * 100, "hỏng"] * 6
    vectors = encoder.encode([unicodedata.normalize("NFD", text) for text in texts])
    np.testing.assert_allclose(vectors, [reference_vector(text) for text in texts], atol=0.02)
    assert encoder.encode([]).shape == (0, WIDTH)
    assert np.isfinite(encoder.encode(["", "\ud800"])).all()


def test_a_file_of_pytorch_is_read():
    whole = [[0, 1, 2], [3, 4, 5]]
    assert {name: tensor.tolist() for name, tensor in read_pytorch(SAVED_BY_PYTORCH).items()} == {
        **dict.fromkeys(("float", "half", "bfloat", "long"), whole),
        "transposed": [[0, 3], [1, 4], [2, 5]],
        "row": [3, 4, 5],
    }


def test_a_tensor_must_fit_its_storage(tmp_path):
    with ZipFile(SAVED_BY_PYTORCH) as archive:
        members = {name: archive.read(name) for name in archive.namelist()}
    members["tensors/data/0"] = bytes(8)
    (tmp_path / "pytorch_model.bin").write_bytes(zipped(members, compression=ZIP_STORED))
    with pytest.raises(UserError, match="damaged"):
        convert("speech", tmp_path, tmp_path / "converted")


def test_a_pickle_may_hold_only_tensors(tmp_path):
    members = {"a/data.pkl": pickle.dumps({"weight": Path("a")})}
    (tmp_path / "pytorch_model.bin").write_bytes(zipped(members, compression=ZIP_STORED))
    with pytest.raises(UserError, match="not_only_weights"):
        convert("speech", tmp_path, tmp_path / "converted")


@pytest.mark.slow
def test_a_speech_model_is_installed_from_a_folder(tmp_path):
    converted = reciting_model(tmp_path, sample.TEXT)
    settings = Settings(data_dir=tmp_path / "data", files_spare_mb=0)
    install_paths(settings, "speech", [tmp_path / "source"], lambda *_: None)
    installed = model_folder(settings, "speech")
    assert (installed / "model.bin").read_bytes() == (converted / "model.bin").read_bytes()
    assert (tmp_path / "source/model.safetensors").exists()


@pytest.mark.exhaustive
@pytest.mark.timeout(600)
def test_the_real_encoder_knows_a_paraphrase(tmp_path):
    install_real_model(tmp_path, "similarity")
    encoder = Encoder(model_folder(Settings(data_dir=tmp_path), "similarity"))
    texts = ["Trường thiếu giáo viên", "Không đủ thầy cô đứng lớp", "Chợ thiếu chỗ đỗ xe"]
    asked, same, other = encoder.encode(texts)
    assert asked @ same > asked @ other + 0.2
