"""A real Whisper model of 7 MB that hears one sentence in any speech, and a voice to speak to it.

Its decoder's layers add nothing, so each token decides the next one by itself.
"""

import io
import json
import subprocess
from functools import cache
from itertools import pairwise
from pathlib import Path
from typing import Any

import av
import numpy as np
from tokenizers import Tokenizer, decoders, models, pre_tokenizers

from scripts.speech_model import convert
from tests.support.machine import require

SENTENCE, UNSURE = "Đề nghị trưởng thông ký xác nhận.", "thông"
WIDE, TOKENS, END = 32, 51_865, 50_257
SPECIAL = "endoftext startoftranscript en vi translate transcribe startoflm startofprev nospeech"
TRANSCRIBE = END + SPECIAL.split().index("transcribe")
FIRST_TIME = END + len(SPECIAL.split()) + 1


@cache
def spoken(text: str = "Tôi đề nghị xã xác nhận diện tích.") -> bytes:
    """Return espeak's Vietnamese as the recorder's samples."""
    require("espeak-ng")
    command = ["espeak-ng", "-v", "vi", "-s", "150", "--stdout", text]
    wave = subprocess.run(command, capture_output=True, check=True, timeout=60).stdout
    resampler = av.AudioResampler(format="s16", layout="mono", rate=48_000)
    with av.open(io.BytesIO(wave)) as file:
        frames = [one for frame in file.decode(audio=0) for one in resampler.resample(frame)]
    return b"".join(bytes(one.planes[0])[: one.samples * 2] for one in frames)


def spoken_samples(*text: str) -> np.ndarray:
    """Return the same at the model's rate."""
    pcm = np.frombuffer(spoken(*text), np.int16)
    return pcm[: len(pcm) // 3 * 3].reshape(-1, 3).mean(axis=1, dtype=np.float32) / 32_768


def reciting_model(folder: Path, sentence: str = SENTENCE, *, timestamps: bool = True) -> Path:
    """The sentence may repeat no word. Without `timestamps`, the model is silent after one."""
    source = folder / "source"
    source.mkdir()
    tokenizer = _tokenizer(sentence)
    tokenizer.save(str(source / "tokenizer.json"))
    sizes = (
        "encoder_layers",
        "encoder_attention_heads",
        "decoder_layers",
        "decoder_attention_heads",
    )
    files = {
        "config": dict.fromkeys(sizes, 1) | {"vocab_size": TOKENS},
        "generation_config": {"lang_to_id": {"en": END + 2, "vi": END + 3}},
        "preprocessor_config": {},
    }
    for name, content in files.items():
        (source / f"{name}.json").write_text(json.dumps(content))
    _save(source / "model.safetensors", _layers() | _recital(sentence, timestamps=timestamps))
    convert(source, folder / "model")
    return folder / "model"


def _tokenizer(sentence: str) -> Tokenizer:
    level = pre_tokenizers.ByteLevel(add_prefix_space=True, use_regex=False)
    words = [level.pre_tokenize_str(word)[0][0] for word in sentence.split()]
    known = [*sorted(level.alphabet()), *words]
    tokens = [*known, *(f"Ġx{number}" for number in range(END - len(known) - 1)), ""]
    tokenizer = Tokenizer(models.BPE({token: id for id, token in enumerate(tokens)}, []))
    tokenizer.pre_tokenizer, tokenizer.decoder = level, decoders.ByteLevel()
    tokenizer.add_special_tokens([f"<|{name}|>" for name in (*SPECIAL.split(), "notimestamps")])
    return tokenizer


def _recital(sentence: str, *, timestamps: bool) -> dict[str, Any]:
    words = range(256, 256 + len(sentence.split()))
    embedding, projection = np.zeros((2, TOKENS, WIDE))
    chain = (TRANSCRIBE, FIRST_TIME, *words, FIRST_TIME + 100, END)
    for place, (token, following) in enumerate(pairwise(chain)):
        embedding[token, place], projection[following, place] = 1, 6
    embedding[FIRST_TIME - 1] = embedding[FIRST_TIME]  # words are aligned after "notimestamps"
    if not timestamps:
        embedding[FIRST_TIME] = embedding[FIRST_TIME + 100]
    if UNSURE in sentence.split():  # other tokens are almost as likely, but lead nowhere
        projection[1000:1005, 1 + sentence.split().index(UNSURE)] = 5.95
    projection[END, -1] = embedding[1000:1005, -1] = 6
    return {
        "proj_out.weight": projection,
        "decoder.embed_tokens.weight": embedding,
        "decoder.embed_positions.weight": np.zeros((448, WIDE)),
    }


def _layers() -> dict[str, Any]:
    chance, square = np.random.default_rng(1), (WIDE, WIDE)
    made = {
        "encoder.conv1.weight": chance.normal(0, 0.1, (WIDE, 80, 3)),
        "encoder.conv2.weight": chance.normal(0, 0.1, (WIDE, WIDE, 3)),
        "encoder.embed_positions.weight": chance.normal(0, 1, (1500, WIDE)),
    }
    for side, kinds in (("encoder", ["self"]), ("decoder", ["self", "encoder"])):
        layer = f"{side}.layers.0"
        attentions = [f"{layer}.{kind}_attn" for kind in kinds]
        for norm in (f"{side}.", f"{layer}.final_", *(f"{one}_" for one in attentions)):
            made[f"{norm}layer_norm.weight"] = np.ones(WIDE)
            made[f"{norm}layer_norm.bias"] = np.zeros(WIDE)
        for name in (f"{one}.{part}_proj" for one in attentions for part in "qkv"):
            made[f"{name}.weight"] = chance.normal(0, 0.2, square)
        for name in (f"{layer}.fc1", f"{layer}.fc2", *(f"{one}.out_proj" for one in attentions)):
            made[f"{name}.weight"] = np.zeros(square)
    return made


def _save(file: Path, weights: dict[str, Any]) -> None:
    index, numbers = {}, b""
    for name, one in weights.items():
        offsets = [len(numbers), len(numbers) + one.size * 4]
        index[name] = {"dtype": "F32", "shape": one.shape, "data_offsets": offsets}
        numbers += one.astype("<f4").tobytes()
    head = json.dumps(index).encode()
    file.write_bytes(len(head).to_bytes(8, "little") + head + numbers)
