/** The demonstration's pages: scales the three screens, keeps the guide's line current, and waits for sample data. */

import "./demo.css";

const POLL_MS = 500;
const TIMEOUT_MS = 15_000;
/** Each screen's least width and height, and its least width on a phone. A smaller frame scales it down. */
const SIZES = { tablet: [960, 600, 320], desk: [1366, 720, 640], display: [960, 540, 960] } as const;
const SCREEN_AT_STEP: Readonly<Record<string, string>> = {
  vote: "tablet",
  declare: "desk",
  own_vote: "desk",
  result: "display",
};
const CAN_START_AGAIN = ["result", "missed", "idle", "signed_out"];
const stacked = matchMedia("(max-width: 56rem)");

function scaleScreens(): void {
  for (const [name, [width, height, phoneWidth]] of Object.entries(SIZES)) {
    const frame = document.querySelector<HTMLElement>(`#${name} .frame`);
    if (frame === null) continue;
    new ResizeObserver(() => {
      const scale = stacked.matches
        ? frame.clientWidth / phoneWidth
        : Math.min(frame.clientWidth / width, frame.clientHeight / height);
      frame.style.setProperty("--scale", String(Math.min(1, scale)));
    }).observe(frame);
  }
}

/** Repeats a request, one at a time, until it returns false. */
function poll(request: (signal: AbortSignal) => Promise<boolean>, failed?: () => void): void {
  const abort = new AbortController();
  const timeout = setTimeout(() => abort.abort(), TIMEOUT_MS);
  void request(abort.signal)
    .catch(() => {
      failed?.();
      return true;
    })
    .then((again) => {
      clearTimeout(timeout);
      if (again) setTimeout(() => poll(request, failed), POLL_MS);
    });
}

function guideVote(guide: HTMLElement, form: HTMLFormElement): void {
  let shown = "";
  const show = (step: string): void => {
    if (step === shown) return;
    shown = guide.dataset.step = step;
    for (const line of guide.querySelectorAll<HTMLElement>("[data-line]")) line.hidden = line.dataset.line !== step;
    form.hidden = !CAN_START_AGAIN.includes(step);
    for (const screen of document.querySelectorAll(".screen")) {
      const next = screen.classList.toggle("next", screen.id === SCREEN_AT_STEP[step]);
      if (next && stacked.matches) screen.scrollIntoView({ block: "end" });
    }
  };
  show(guide.dataset.step ?? "idle");
  const body = new URLSearchParams([...form.querySelectorAll("input")].map(({ name, value }) => [name, value]));
  poll(
    async (signal) => {
      const answer = await fetch("/demo/vote/step", { method: "POST", body, signal });
      show(answer.ok ? ((await answer.json()) as string) : "offline");
      return true;
    },
    () => show("offline"),
  );
}

function waitForTask(progress: HTMLProgressElement): void {
  poll(async (signal) => {
    const answer = await fetch(location.href, { redirect: "manual", signal });
    if (answer.status !== 202) {
      location.reload();
      return false;
    }
    const page = new DOMParser().parseFromString(await answer.text(), "text/html");
    progress.value = Math.max(progress.value, page.querySelector("progress")?.value ?? 0);
    return true;
  });
}

const guide = document.getElementById("guide");
const again = document.querySelector<HTMLFormElement>("#again");
const progress = document.querySelector("progress");
scaleScreens();
if (guide && again) guideVote(guide, again);
if (progress) waitForTask(progress);
