/** Keeps the screen from going dark during a sitting, where the browser can do that. */

/** WebKit grants a page's first lock only just after a touch, and every browser takes it from a hidden page. */
const OCCASIONS = ["visibilitychange", "pointerup", "click", "keydown"];

/** Asks for it now, and again at each occasion while it is not held; returns how to stop. */
export function keepAwake(): () => void {
  // Missing on plain HTTP and on older tablets: there the device's own settings must do.
  const lock: WakeLock | undefined = (navigator as { readonly wakeLock?: WakeLock }).wakeLock;
  if (lock === undefined) return () => undefined;
  let held: WakeLockSentinel | undefined;
  let stopped = false;
  const isHeld = (): boolean => held?.released === false;
  const ask = async (): Promise<void> => {
    if (document.visibilityState !== "visible" || isHeld()) return;
    try {
      const granted = await lock.request("screen");
      if (stopped || isHeld()) await granted.release();
      else held = granted;
    } catch {
      // The battery is low, or the browser was told not to: the sitting goes on.
    }
  };
  const again = (): void => void ask();
  for (const occasion of OCCASIONS) document.addEventListener(occasion, again, true);
  void ask();
  return () => {
    stopped = true;
    for (const occasion of OCCASIONS) document.removeEventListener(occasion, again, true);
    void held?.release();
  };
}
