// The pages of the dossiers; each works without this script too.

/** A sought word far down a page would not be seen. */
function revealSought() {
  const box = document.querySelector(".leaf rect");
  if (box && box.getBoundingClientRect().bottom > innerHeight * 0.8) box.scrollIntoView({ block: "center" });
}

revealSought();
