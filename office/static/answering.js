// Saves the draft as soon as files are chosen, and asks before typed words are left behind.
// Without this script the files go with the next press of a key.

const form = document.querySelector("form.answering");
const chooser = form.querySelector("[type=file]");
const hasDraft = !chooser?.hasAttribute("data-no-draft");
const ROOM_FOR_WORDS = 256 * 1024;
const warn = (event) => event.preventDefault();

function sendFiles() {
  const size = [...chooser.files].reduce((sum, file) => sum + file.size, 0);
  const tooLarge = size + ROOM_FOR_WORDS > Number(chooser.dataset.limit);
  form.querySelector("[data-too-large]").hidden = !tooLarge;
  if (tooLarge) chooser.value = "";
  else if (hasDraft && chooser.files.length > 0) form.querySelector("button").click();
}

if (chooser && hasDraft) {
  // The label becomes the key: a browser's own control speaks the browser's language.
  chooser.classList.add("sr");
  chooser.labels[0].classList.add("key");
}
chooser?.addEventListener("change", sendFiles);
for (const type of ["input", "unsent"]) form.addEventListener(type, () => addEventListener("beforeunload", warn));
form.addEventListener("submit", () => removeEventListener("beforeunload", warn));
