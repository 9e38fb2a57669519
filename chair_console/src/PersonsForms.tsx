/** Under a personnel item that names nobody: what the council is to do, and a relief from office by name. */

import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { forRecord } from "../../hub/client/catalogue.ts";
import { fold } from "../../hub/client/names.ts";
import { sayBallot } from "../../hub/client/sheet-words.ts";
import type { Opened } from "./asking.ts";
import { type Taking, formOf, isTimed, secondsFor } from "./box/taking.ts";
import { Takings } from "./box/Takings.tsx";
import type { Desk } from "./desk.ts";
import { Text, useFields } from "./ElectionForms.tsx";
import { itemOf } from "./facts.ts";
import { FormFrame } from "./FormFrame.tsx";
import { proposesHands } from "./hands.ts";
import { say } from "./words.ts";

const MATTERS = ["election", "confidence_rating", "confidence_vote", "relief"] as const;
type Matter = (typeof MATTERS)[number];

function formFor(matter: Matter): Opened {
  return matter === "election" ? { is: "election", form: "plan" } : matter === "relief" ? { is: "relief" } : { is: "personnel", kind: matter };
}

function titleOf(desk: Desk): string {
  return fold(itemOf(desk.facts.value, desk.facts.value.agenda?.under_way)?.title ?? "");
}

export function PersonsForm({ desk }: { desk: Desk }): JSX.Element {
  const title = titleOf(desk);
  const [matter, choose] = useState<Matter>(title.includes("lay phieu") ? "confidence_rating" : title.includes("tin nhiem") ? "confidence_vote" : "election");
  const goOn = (): Promise<boolean> => {
    desk.opened.value = formFor(matter);
    return Promise.resolve(false);
  };
  return (
    <FormFrame desk={desk} title={say("desk.step.name_persons")} submit={say("desk.persons_go_on")} onSubmit={goOn}>
      <fieldset class="picks tall"><legend>{say("desk.persons_matter")}</legend>
        {MATTERS.map((one) => (
          <label class="pick" key={one}>
            <input type="radio" name="matter" checked={matter === one} onChange={() => choose(one)} />
            <span>{one === "relief" ? say("desk.relief") : sayBallot(`ballots.kind.${one}`)}</span>
          </label>
        ))}
      </fieldset>
    </FormFrame>
  );
}

const RELIEFS = ["relieve", "remove", "resign", "retire", "release"] as const;
type Relief = (typeof RELIEFS)[number];
const OPENING_WORDS: Readonly<Record<Relief, string>> = { relieve: "mien nhiem", remove: "bai nhiem", resign: "cho tu chuc", retire: "cho thoi giu", release: "cho thoi lam" };
const OPEN: readonly Taking[] = ["named", "hands"];
const NAMED = /^(?:(?:miễn|bãi) nhiệm|cho từ chức|cho thôi (?:giữ|làm nhiệm vụ)) (?:chức (?:vụ|danh) )?(.+?),? đối với (.+)$/iu;

/** The office reads the person and the post from these words: see office/personnel/rules.py. */
function reliefTitle(how: Relief, name: string, post: string): string {
  return how === "relieve" || how === "remove" ? say("desk.relief_title", { how: say(`desk.relief_${how}`), name, post }) : say(`desk.relief_title_${how}`, { name, post });
}

export function ReliefForm({ desk, ...known }: { desk: Desk; name?: string; post?: string; item?: string | undefined }): JSX.Element {
  const item = known.item ?? desk.facts.value.agenda?.under_way;
  const named = NAMED.exec(itemOf(desk.facts.value, item)?.title ?? "");
  const [at, change] = useFields(() => ({ how: RELIEFS.find((how) => titleOf(desk).startsWith(OPENING_WORDS[how])) ?? RELIEFS[0], name: known.name ?? named?.[2] ?? "", post: known.post ?? named?.[1] ?? "" }));
  const title = forRecord(() => reliefTitle(at.how, at.name.trim() || "…", at.post.trim() || "…"));
  // Model working regulations, Art. 16: a removal is decided in secret, and a delegate's release as the council chooses.
  const [secretly, takeSecretly] = useState<Taking>("paper");
  const [openly, takeOpenly] = useState<Taking>(proposesHands(desk.facts.value) ? "hands" : "named");
  const [freely, takeFreely] = useState<Taking>(openly);
  const taking = at.how === "remove" ? secretly : at.how === "release" ? freely : openly;
  const preparing = desk.facts.value.desk?.preparing;
  const time = preparing && isTimed(taking) ? { seconds: secondsFor(taking, preparing.seconds) } : {};
  const about = { kind: "relief", part: [at.how, at.name.trim(), at.how === "release" ? "" : at.post.trim()].join("; ") } as const;
  const submit = (): Promise<boolean> => desk.ask({ do: "PrepareVote", title, about, ...formOf(taking), ...time, ...(item === undefined ? {} : { item }) });
  return (
    <FormFrame desk={desk} title={say("desk.relief")} about={title} submit={say("desk.prepare")} onSubmit={submit}>
      <fieldset class="picks"><legend>{say("desk.persons_matter")}</legend>
        {RELIEFS.map((how) => <label class="pick" key={how}><input type="radio" name="how" checked={at.how === how} onChange={() => change({ how })} /><span>{say(`desk.relief_${how}`)}</span></label>)}
      </fieldset>
      <Text word={say("desk.relief_name")} value={at.name} required onText={(name) => change({ name })} />
      {at.how !== "release" && <Text word={sayBallot("ballots.election.post")} value={at.post} required onText={(post) => change({ post })} />}
      {at.how === "release" && <Takings f={desk.facts.value} chosen={taking} choose={takeFreely} />}
      {at.how !== "remove" && at.how !== "release" && <Takings f={desk.facts.value} chosen={taking} choose={takeOpenly} among={OPEN} />}
      {at.how === "remove" && preparing?.verifiable && <Takings f={desk.facts.value} chosen={taking} choose={takeSecretly} onPersons />}
    </FormFrame>
  );
}
