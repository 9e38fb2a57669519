/** Tells the reader what the meeting does. */

import { computed, effect } from "@preact/signals";
import { covers } from "../page.ts";
import type { Tablet } from "../tablet.ts";

export function readInSitting({ live, reader, fresh }: Tablet): void {
  const { agenda, vote, own } = live.parts;
  const underWay = computed(() => agenda.value?.under_way);
  effect(() => { reader.covered.value = covers(vote.value, own.value); });
  effect(() => {
    const { order = [], items = {} } = agenda.value ?? {};
    reader.items.value = order.map((id, index) => ({ id, number: index + 1, title: items[id]?.title ?? "" }));
  });
  effect(() => {
    void underWay.value;
    if (fresh.value) void reader.refresh();
  });
  const asked = new URLSearchParams(location.search);
  if (Number(asked.get("version")) > 0) reader.open(Number(asked.get("version")), Number(asked.get("page")) || undefined);
}
