// A question that stands over its page; it can be answered without this script too.

/** Only a modal dialog keeps the keyboard off the page behind it. Esc is the safe key. */
function askModally(dialog) {
  dialog.removeAttribute("open");
  dialog.showModal();
  dialog.addEventListener("cancel", (event) => {
    event.preventDefault();
    dialog.querySelector("[autofocus]").click();
  });
}

document.querySelectorAll("dialog.ask").forEach(askModally);
