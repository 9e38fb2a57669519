/** The meeting's documents, read in the middle of the desk so that the notes stay beside them. */

import { signal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { useLoaded } from "../../../hub/client/documents/loading.ts";
import { fullNameOf } from "../../../hub/client/documents/names.ts";
import { PageView } from "../../../hub/client/documents/PageView.tsx";
import { Gone, type Shelf, hubSource } from "../../../hub/client/documents/shelf.ts";
import { Key } from "../../../hub/client/parts/Key.tsx";
import type { Desk } from "../desk.ts";
import { SECOND, numberOf } from "../facts.ts";
import { presenting } from "../other-acts.ts";
import { mayPresent } from "../scenes.ts";
import { joined, say } from "../words.ts";

const source = hubSource("desk");
const REFRESH = 20 * SECOND;

/** The version that is open, and its page. */
export const reading = signal<{ readonly id: number; readonly page: number } | undefined>(undefined);

export function DocumentList({ desk }: { desk: Desk }): JSX.Element {
  const f = desk.facts.value;
  const [shelf, setShelf] = useState<Shelf>();
  const show = (latest: Shelf | undefined): void => {
    setShelf(latest);
    if (!latest?.documents.some(({ versions }) => versions.some(({ id }) => id === reading.peek()?.id)))
      reading.value = undefined;
  };
  useEffect(
    () => void source.shelf().then(show, (error) => error instanceof Gone && show(undefined)),
    [f.fresh, Math.floor(f.now / REFRESH)],
  );
  const current = f.agenda?.under_way ?? f.agenda?.next;
  const documents = [...(shelf?.documents ?? [])].sort(
    (a, b) => Number(b.item === current) - Number(a.item === current),
  );
  const open = (id: number): void => {
    reading.value = { id, page: 1 };
    source.opened(id, shelf?.token ?? "").catch(() => undefined); // only the list of readers depends on it
  };
  return (
    <section class="pn shelf" aria-label={say("laptop.documents")}>
      <div class="ph">
        <h2>{say("laptop.documents")}</h2>
        {documents.length > 0 && mayPresent(f) && "does" in presenting(f) && (
          <Key look="plain" onPress={() => desk.run({ open: { is: "present" } })}>
            {say("desk.present_short")}
          </Key>
        )}
      </div>
      {documents.length === 0 && <p class="empty">{say(shelf ? "laptop.no_documents" : "laptop.documents_waiting")}</p>}
      <ul>
        {documents.flatMap((document) =>
          document.versions.slice(-1).map(({ id, number }) => (
            <li key={id}>
              <Key look="plain" icon="page" pressed={reading.value?.id === id} onPress={() => open(id)}>
                <span>
                  {joined([
                    document.item && ["words.item", { number: numberOf(f.agenda, document.item) ?? "" }],
                    fullNameOf(document, number),
                  ])}
                </span>
              </Key>
            </li>
          )),
        )}
      </ul>
    </section>
  );
}

export function Reader({ id, page }: { id: number; page: number }): JSX.Element {
  const version = useLoaded(String(id), () => source.version(id)).value;
  const pages = version?.pages ?? [];
  const shown = pages[page - 1];
  const title = version ? fullNameOf(version.document, version.number) : say("laptop.documents_waiting");
  const turn = (to: number): void => {
    reading.value = { id, page: to };
  };
  return (
    <section class="pn reading">
      <div class="ph">
        <h2 title={title}>{title}</h2>
        <span class="hd inp">
          <Key
            look="bare"
            icon="back"
            label={say("laptop.previous_page")}
            off={page > 1 ? undefined : ""}
            onPress={() => turn(page - 1)}
          />
          <select
            aria-label={say("laptop.page")}
            value={page}
            onChange={(event) => turn(Number(event.currentTarget.value))}
          >
            {pages.map(({ number }) => (
              <option key={number} value={number}>
                {number}/{pages.length}
              </option>
            ))}
          </select>
          <Key
            look="bare"
            icon="next"
            label={say("laptop.next_page")}
            off={page < pages.length ? undefined : ""}
            onPress={() => turn(page + 1)}
          />
          <Key
            look="bare"
            icon="close"
            label={say("laptop.close_document")}
            onPress={() => {
              reading.value = undefined;
            }}
          />
        </span>
      </div>
      <div key={`${id}/${page}`} class="scrolls" tabIndex={0} role="region" aria-label={title}>
        {shown && <PageView source={source} version={id} page={shown} />}
      </div>
    </section>
  );
}
