// Loads the page anew when the work that it shows has ended, since all of it has changed by then.
const work = document.getElementById("resolution-work");
const busy = () => work?.querySelector("[data-busy]");

if (busy()) new MutationObserver(() => busy() || location.reload()).observe(work, { childList: true });
