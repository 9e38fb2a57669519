/** Registering an oral question: whichever key does it, the topic that was typed goes with it. */

import type { Tablet } from "./tablet.ts";

export async function registerQuestion(tablet: Pick<Tablet, "act" | "asking">, act: string, whom: { group?: string; to?: string } = {}): Promise<boolean> {
  const done = await tablet.act(act, { do: "RegisterQuestion", ...whom, topic: tablet.asking.topic.peek() });
  if (done) tablet.asking.topic.value = "";
  return done;
}
