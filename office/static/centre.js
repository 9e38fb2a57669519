// Compares the numbers in the desk's comment with those on the page, opens a chart's points and closes the menu.

const comment = document.getElementById("comment");
const told = document.getElementById("matched");

/** Dates and a paper's number, such as 11/2026, are no figures; nor is a year. */
function numbersIn(text) {
  const found = text.match(/\d+(?:[.,/]\d+)*/g) ?? [];
  const figures = found.filter((one) => !/^20\d\d$|\/20\d\d$/.test(one)).flatMap((one) => one.split("/"));
  return figures.map((one) => one.replace(/[.,](?=\d{3})/g, ""));
}

function compare() {
  const cells = document.querySelectorAll(".desk .figures td, .checks li");
  // The drafted comment holds the sums of the table's columns, which have no row of their own.
  const known = new Set([comment.defaultValue, ...[...cells].map((cell) => cell.textContent)].flatMap(numbersIn));
  const typed = numbersIn(comment.value);
  const strays = typed.filter((one) => !known.has(one));
  const { allMatch, strays: notFound } = told.dataset;
  const matched = allMatch.replace("#1", typed.length - strays.length).replace("#2", typed.length);
  const rest = strays.length > 0 ? ` ${notFound} ${strays.join(", ")}` : "";
  const said = typed.length > 0 ? matched + rest : "";
  if (told.textContent !== said) told.textContent = said;
  told.classList.toggle("red", strays.length > 0);
}

document.querySelector(".trend")?.addEventListener("click", ({ target }) => {
  if (target.dataset.href) location.assign(target.dataset.href);
});

document.querySelector(".centre-menu")?.addEventListener("keydown", ({ key, currentTarget: menu }) => {
  if (key !== "Escape") return;
  menu.open = false;
  menu.firstElementChild.focus();
});

if (comment) {
  comment.addEventListener("input", compare);
  compare();
}
