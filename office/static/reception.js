// The day's list: hands out a new slip, offers the bodies, and says where the gold key sends a letter.

const slip = document.querySelector("a[data-opens]");
if (slip) {
  history.replaceState(null, "", location.pathname); // loading the page again prints nothing
  slip.click();
}

const body = document.getElementById("field-body");
const what = document.querySelector("[data-transfer]");
if (body && what) {
  body.setAttribute("list", "bodies");
  body.addEventListener("input", () => {
    const name = body.value.trim();
    what.textContent = name ? what.dataset.transfer.replace("{}", () => name) : what.dataset.take;
  });
}
