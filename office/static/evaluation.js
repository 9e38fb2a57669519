// Digits choose the result, and the gold key says what it will record. The form works without this.

const choices = [...document.querySelectorAll('#verdict [name="result"]')];

function nameGoldKey() {
  const chosen = choices.find((one) => one.checked);
  if (chosen) document.querySelector(".next .gold").textContent = chosen.dataset.key;
}

addEventListener("keydown", (event) => {
  const choice = /^[1-9]$/.test(event.key) && choices[Number(event.key) - 1];
  const typing = event.target.closest('input:not([type="radio"]), textarea, select');
  if (!choice || typing || event.ctrlKey || event.metaKey || event.altKey) return;
  if (!document.getElementById("shortcuts").checked) return;
  event.preventDefault();
  choice.click();
  choice.focus();
});
document.addEventListener("change", nameGoldKey);
nameGoldKey();
