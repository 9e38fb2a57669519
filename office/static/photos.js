// Draws covers over a photo: drag for a box, press for a square, press a box to take it away.
// The fields of the grid remain for the keyboard, and for a browser without scripts.
const SQUARE = 0.12;
const LEAST = 0.015;
const frame = document.querySelector(".photo-cover");
const kept = document.querySelector("#cover [name=boxes]");

function draw(boxes) {
  kept.value = JSON.stringify(boxes);
  for (const old of frame.querySelectorAll(".photo-box")) old.remove();
  boxes.forEach((box, at) => {
    const cover = Object.assign(document.createElement("button"), { type: "button", className: "photo-box" });
    cover.setAttribute("aria-label", `${frame.dataset.remove} ${at + 1}`);
    ["left", "top", "width", "height"].forEach((side, index) => (cover.style[side] = `${box[index] * 100}%`));
    cover.addEventListener("click", () => draw(boxes.filter((other) => other !== box)));
    frame.append(cover);
  });
}

const within = (share) => Math.min(1, Math.max(0, share));

function pointOf(event) {
  const area = frame.getBoundingClientRect();
  return [within((event.clientX - area.left) / area.width), within((event.clientY - area.top) / area.height)];
}

function boxOf([x, y], [toX, toY]) {
  const [width, height] = [Math.abs(toX - x), Math.abs(toY - y)];
  if (width > LEAST || height > LEAST) return [Math.min(x, toX), Math.min(y, toY), width, height];
  const high = within((SQUARE * frame.clientWidth) / frame.clientHeight);
  return [within(x - SQUARE / 2), within(y - high / 2), SQUARE, high];
}

function begin(down) {
  if (down.button || down.target.closest(".photo-box")) return;
  const [before, from] = [JSON.parse(kept.value), pointOf(down)];
  const follow = (event) => draw([...before, boxOf(from, pointOf(event))]);
  frame.setPointerCapture(down.pointerId); // the click then goes to the frame, not to a field
  frame.onpointermove = follow;
  frame.onlostpointercapture = () => (frame.onpointermove = null);
  follow(down);
}

if (frame) {
  draw(JSON.parse(kept.value));
  frame.addEventListener("pointerdown", begin);
  document.getElementById("zoom").addEventListener("change", ({ target }) => frame.classList.toggle("large", target.checked));
}
