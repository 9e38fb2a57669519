// Says how many options are ticked while a delegate chooses. The server checks the limit.

const form = document.querySelector("[data-chosen]");
const line = document.querySelector(".next .say b");

form?.addEventListener("change", () => {
  const count = form.querySelectorAll('[name="chosen"]:checked').length;
  line.textContent = form.dataset.chosen.replace("#", count);
  line.classList.toggle("red", count > Number(form.dataset.most));
});
if (form) line.setAttribute("aria-live", "polite");
