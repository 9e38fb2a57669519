// Proves the work for the key of "I have seen it too". A browser without modules sends none.
import { device, prove } from "/static/kit/pow.js";

prove(document.getElementById("work").dataset.key).then((proof) => {
  self.dispatchEvent(new CustomEvent("proved", { detail: { proof, device: device() } }));
});
