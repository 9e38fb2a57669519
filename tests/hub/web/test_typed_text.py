"""What a refusal gives back to be copied."""

from starlette.responses import HTMLResponse

from hub.web.typed_text import UNSENT_PLACE, with_unsent


def test_a_text_is_given_back_and_a_code_is_not() -> None:
    def page(*typed: str) -> str:
        return bytes(with_unsent(HTMLResponse(UNSENT_PLACE, 400), "vi", typed).body).decode()

    assert page("111111", "111 111") == UNSENT_PLACE
    assert "<blockquote>Cầu số 2 hỏng</blockquote></section>" in page("Cầu số 2 hỏng", "111111")
