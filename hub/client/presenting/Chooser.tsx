/** Which document to present: those of the item under way first. */

import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { useLoaded } from "../documents/loading.ts";
import { fullNameOf, nameOf, subjectOf } from "../documents/names.ts";
import type { ShelvedDocument } from "../documents/shelf.ts";
import { numberOf } from "../figures.ts";
import { find } from "../names.ts";
import { Icon } from "../parts/Icon.tsx";
import type { Lectern } from "./lectern.ts";
import { say } from "./words.ts";

interface ChooserProps { lectern: Lectern; onChosen: () => void }

export function Chooser({ lectern, onChosen }: ChooserProps): JSX.Element {
  const item = lectern.live.parts.agenda.value?.under_way;
  const { value: shelf, failed } = useLoaded(item ?? "", lectern.shelf);
  const [typed, type] = useState("");
  if (shelf === undefined) return <div class="pr-choose"><p role="status">{say(failed ? "present.unreachable" : "present.loading")}</p></div>;
  const found = typed.trim() === "" ? shelf.documents : find(shelf.documents, typed, (document) => `${fullNameOf(document, 1)} ${document.number}`);
  return (
    <div class="pr-choose">
      <p>{say(shelf.documents.length === 0 ? "present.nothing_issued" : "present.choose_hint")}</p>
      {shelf.documents.length > 0 && <label>{say("present.find")}<input type="search" value={typed} onInput={(event) => type(event.currentTarget.value)} /></label>}
      <Group lectern={lectern} onChosen={onChosen} title={say("present.of_item")} documents={found.filter((document) => document.item === item)} />
      <Group lectern={lectern} onChosen={onChosen} title={say("present.of_session")} documents={found.filter((document) => document.item !== item)} />
      {found.length === 0 && shelf.documents.length > 0 && <p role="status">{say("present.none_found")}</p>}
    </div>
  );
}

function Group({ lectern, onChosen, title, documents }: ChooserProps & { title: string; documents: readonly ShelvedDocument[] }): JSX.Element | null {
  if (documents.length === 0) return null;
  const about = (document: ShelvedDocument): string => {
    const number = numberOf(lectern.live.parts.agenda.value, document.item);
    return [number && say("present.item", { number }), !nameOf(document, 1).includes(document.number) && document.number, document.body].filter(Boolean).join(" · ");
  };
  return (
    <section class="pn">
      <h2 class="ph">{title}</h2>
      <ul>
        {documents.flatMap((document) => document.versions.slice(-1).map(({ id, number, pages }) => (
          <li key={id}>
            <button type="button" onClick={() => void lectern.present(id).then((begun) => begun && onChosen())}>
              <Icon name="page" />
              <span><b>{nameOf(document, number)}</b>{subjectOf(document) && <span>{document.title}</span>}<small>{about(document)}</small></span>
              {say("present.pages", { count: pages })}
            </button>
          </li>
        )))}
      </ul>
    </section>
  );
}
