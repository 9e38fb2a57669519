/** Whoever has the floor may put the page they read on the wall, and go on from the presenter's page. */

import { type ReadonlySignal, type Signal, computed, effect, signal } from "@preact/signals";
import type { JSX } from "preact";
import { Icon } from "../../../../hub/client/parts/Icon.tsx";
import { Key } from "../../../../hub/client/parts/Key.tsx";
import { type Lectern, createLectern } from "../../../../hub/client/presenting/lectern.ts";
import { createPresented } from "../../../../hub/client/presenting/presented.ts";
import { Presenter } from "../../../../hub/client/presenting/Presenter.tsx";
import { say } from "../../../../hub/client/presenting/words.ts";
import { Time } from "../../Header.tsx";
import { MyTime } from "../../Microphone.tsx";
import { inPrivate } from "../../page.ts";
import type { Tablet } from "../../tablet.ts";
import { outcomeText } from "../../words.ts";

export interface FromFloorState {
  readonly lectern: Lectern;
  /** The presentation under way is this speaker's. */
  readonly mine: ReadonlySignal<boolean>;
  /** The presenter's page is wanted. */
  readonly open: Signal<boolean>;
}

export function createFromFloor({ live }: Tablet): FromFloorState {
  const { presentation, own } = live.parts;
  const mine = computed(() => presentation.value?.capacity === "speaker" && presentation.value.person === own.value?.person);
  const open = signal(false);
  // Whichever comes first of the hub's answer and its patch, the page opens with the patch.
  effect(() => { open.value = mine.value; });
  return { mine, open, lectern: createLectern(live, createPresented(live, "seat", () => mine.value), "seat", outcomeText) };
}

export function FromFloor({ tablet, fromFloor: { lectern, mine, open } }: { tablet: Tablet; fromFloor: FromFloorState }): JSX.Element | null {
  const { reader, live } = tablet;
  const { own, presentation, session } = live.parts;
  const free = own.value?.speaking === true && presentation.value === undefined && !inPrivate(session.value);
  if (!mine.value && !(free && tablet.fresh.value)) return null;
  const press = (): void => {
    const place = reader.place.peek();
    if (mine.value) open.value = true;
    else if (place) void lectern.present(place.version, place.page);
  };
  return (
    <>
      <div class="pr-hint">
        <Icon name="screen" />
        <span role="status">{lectern.trouble.value ?? say(mine.value ? "present.yours" : "present.may_present")}</span>
        <Key onPress={press}>{say(mine.value ? "present.go_on" : "present.present")}</Key>
      </div>
      {open.value && !reader.covered.value && <Presenter lectern={lectern} onBack={() => { open.value = false; }} corner={<Time tablet={tablet} />} clock={<MyTime tablet={tablet} />} />}
    </>
  );
}
