// The pages of the dossiers; each works without this script too.

/** A sought word far down a page would not be seen. */
function revealSought() {
  const box = document.querySelector(".leaf rect");
  if (box && box.getBoundingClientRect().bottom > innerHeight * 0.8) box.scrollIntoView({ block: "center" });
}

/** A group's box ticks its members, and follows them. */
function linkGroup(whole) {
  const group = whole.closest(".group");
  const members = [...group.querySelectorAll('[name="person"]')];
  const follow = ({ target }) => {
    if (target === whole) for (const member of members) member.checked = whole.checked;
    whole.checked = members.every((member) => member.checked);
    whole.indeterminate = !whole.checked && members.some((member) => member.checked);
  };
  group.addEventListener("change", follow);
  follow({ target: whole.checked ? whole : null });
}

/** Names are offered only while the document is for some people. */
function foldPicking(picking) {
  const form = picking.closest("form");
  const follow = () => { picking.hidden = form.elements.to.value !== "named"; };
  form.addEventListener("change", follow);
  addEventListener("pageshow", follow);
  follow();
}

/** Size and readiness of a ZIP depend on what is ticked. */
function askAnew(boxes) {
  boxes.addEventListener("change", ({ target }) => {
    const ticked = [...boxes.querySelectorAll(":checked")].map((box) => [box.name, "on"]);
    location.replace(`?${new URLSearchParams(ticked)}#${target.id}`);
  });
}

revealSought();
document.querySelectorAll('.picking [name="group"]').forEach(linkGroup);
document.querySelectorAll(".picking").forEach(foldPicking);
document.querySelectorAll("[data-asks-anew]").forEach(askAnew);
