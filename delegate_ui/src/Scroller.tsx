/** Everything above the desk edge. On a low screen it scrolls as one page, and returns to its top for anything new. */

import type { ComponentChildren, JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { AfarProps } from "./afar/afar.ts";
import { hasTurn } from "./afar/state.ts";

export function Scroller({ afar, children }: AfarProps & { children: ComponentChildren }): JSX.Element {
  const box = useRef<HTMLDivElement>(null);
  const { view, tab, fresh, live } = afar.tablet;
  const { agenda, vote, own } = live.parts;
  const state = afar.state.value;
  // The meeting's progress does not move a form or a list that the delegate has opened.
  const progress = view.value.is === "now" && [agenda.value?.under_way, vote.value?.id, vote.value?.stage].join();
  const news = [fresh.value, own.value?.notices_order.length, hasTurn(state) && state.is, progress].join();
  useLayoutEffect(() => box.current?.scrollTo(0, 0), [view.value, tab.value, news]);
  return (
    <div class="scroller" ref={box}>
      {children}
    </div>
  );
}
