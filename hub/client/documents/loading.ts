/** Loads something for as long as it is drawn, and tries again after a failure that may pass. */

import { useLayoutEffect, useState } from "preact/hooks";
import { Gone } from "./shelf.ts";

const AGAIN_MS = 3000;

export interface Loading<T> {
  readonly value?: T;
  readonly failed?: boolean;
}

/** `key` names what `load` brings; what came for another key is never returned. What is at hand is drawn in the same frame. */
export function useLoaded<T>(key: string, load: () => Promise<T>): Loading<T> {
  const [state, setState] = useState<Loading<T> & { key?: string }>({});
  useLayoutEffect(() => {
    let wanted = true;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const fail = (error: unknown): void => {
      if (!wanted) return;
      setState({ key, failed: true });
      if (!(error instanceof Gone)) timer = setTimeout(attempt, AGAIN_MS * (1 + Math.random()));
    };
    const attempt = (): void => void load().then((value) => wanted && setState({ key, value }), fail);
    attempt();
    return () => {
      wanted = false;
      clearTimeout(timer);
    };
  }, [key]);
  return state.key === key ? state : {};
}

/** An address for a picture, given back when it is no longer drawn. */
export function useAddress(blob: Blob | undefined): string | undefined {
  const [made, setMade] = useState<{ blob: Blob; address: string }>();
  useLayoutEffect(() => {
    if (blob === undefined) return undefined;
    const address = URL.createObjectURL(blob);
    setMade({ blob, address });
    return () => URL.revokeObjectURL(address);
  }, [blob]);
  return made?.blob === blob ? made?.address : undefined;
}
