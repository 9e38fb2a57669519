/** Long arithmetic is written as a generator, and run at once or in slices between which the screen lives on. */

const SLICE_MS = 25;

export function atOnce<T>(work: Generator<void, T>): T {
  for (;;) {
    const step = work.next();
    if (step.done) return step.value;
  }
}

/** A message, not a timer: browsers slow the timers of a tab in the background down to one a second. */
function breath(): Promise<void> {
  const { port1, port2 } = new MessageChannel();
  return new Promise((resolve) => {
    port1.onmessage = () => resolve(port1.close());
    port2.postMessage(0);
  });
}

export async function inSlices<T>(work: Generator<void, T>): Promise<T> {
  for (;;) {
    await breath();
    for (const until = performance.now() + SLICE_MS; performance.now() < until; ) {
      const step = work.next();
      if (step.done) return step.value;
    }
  }
}
