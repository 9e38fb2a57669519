// Copies a new key. The old command also works without HTTPS, where a browser lends no clipboard.
const [secret, copy, said] = ["secret", "copy", "copied"].map((id) => document.getElementById(id));

copy.hidden = false;
copy.addEventListener("click", () => {
  secret.select();
  if (document.execCommand("copy")) said.textContent = said.dataset.done;
});
