/** The pictures: whoever is on the stage large, or everybody page by page. Names stand below, never on them. */

import type { JSX } from "preact";
import { useEffect, useMemo, useState } from "preact/hooks";
import { Film } from "../../../hub/client/media/Film.tsx";
import { say as hybrid } from "../../../hub/client/media/words.ts";
import { Icon } from "../../../hub/client/parts/Icon.tsx";
import { Key } from "../../../hub/client/parts/Key.tsx";
import { say } from "../words.ts";
import type { AfarProps } from "./afar.ts";
import { stopFloating } from "./display.ts";
import { type GalleryPage, galleryPage } from "./gallery.ts";
import { type Caption, captionOf, ownParty } from "./places.ts";

interface FrameProps { stream: MediaStream | undefined; name: string; own?: boolean; large?: boolean; onShown?: (shown: boolean) => void }

export function Frame({ stream, name, own = false, large, onShown }: FrameProps): JSX.Element {
  const [shown, show] = useState(false);
  // Anew for each name, or the last speaker's face would stand over it. The element stays: it may be floating.
  const track = stream?.getVideoTracks()[0];
  const picture = useMemo(() => track && new MediaStream([track]), [track, name]);
  return (
    <div class="af-frame">
      <Film stream={picture} label={hybrid("hybrid.picture_of", { name })} own={own} muted onShown={(now) => { show(now); onShown?.(now); }} />
      {!shown && <span><Icon name="camera_off" /><span class={large ? undefined : "vh"}>{say("tablet.afar.no_picture", { name })}</span></span>}
    </div>
  );
}

interface TileProps extends Omit<FrameProps, "name"> { caption: Caption; kind: string; bare?: boolean }

function Tile({ caption, kind, bare, ...frame }: TileProps): JSX.Element {
  return (
    <figure class={`af-tile ${kind}${caption.speaks ? " speaks" : ""}`} aria-hidden={kind === "idle"}>
      <Frame {...frame} name={caption.name} large={bare === true} />
      {!bare && <figcaption><b>{caption.name}</b><small>{caption.note}</small></figcaption>}
    </figure>
  );
}

export function OwnTile({ afar, bare }: AfarProps & { bare: boolean }): JSX.Element {
  const { live, joining } = afar.tablet;
  const caption = { ...captionOf(live, ownParty(live)), note: say("tablet.afar.own_tile") };
  return <Tile kind="own" own bare={bare} caption={caption} stream={joining.devices.stream.value} />;
}

export function Tiles({ afar, grid }: AfarProps & { grid: boolean }): JSX.Element {
  const { live, joining } = afar.tablet;
  const slots = live.media.slots.value;
  const [shares, onShared] = useState(false);
  const [wanted, turn] = useState(0);
  useEffect(() => stopFloating, []);
  const staged = slots?.stage.filter(Boolean) ?? [];
  const { role, speech, weak } = afar.facts.value;
  const own = role !== "watcher" && (grid || (staged.length === 0 && speech !== undefined));
  const page = galleryPage(slots?.gallery ?? [], staged.length + Number(own) + Number(shares), wanted);
  const streams = joining.receiver.incoming.value.stage;
  return (
    <>
      <div class={`af-tiles${grid ? " grid" : ""}${weak ? " frozen" : ""}`}>
        <SharedScreen afar={afar} shown={shares} onShown={onShared} />
        {staged.map((party, place) => <Tile key={place} kind="staged" bare={!grid && !shares && staged.length === 1} caption={captionOf(live, party)} stream={streams[place]} />)}
        {grid && <Faces afar={afar} faces={page.faces} />}
        {own && <OwnTile afar={afar} bare={!grid} />}
      </div>
      {grid && page.pages > 1 && <Pages {...page} turn={turn} />}
    </>
  );
}

/** Takes room only while something of it comes. */
function SharedScreen({ afar, shown, onShown }: AfarProps & { shown: boolean; onShown: (shown: boolean) => void }): JSX.Element | null {
  const { live, joining } = afar.tablet;
  const party = live.media.slots.value?.screen?.[0];
  if (!party) return null;
  const caption = { name: hybrid("hybrid.shared_by", { name: captionOf(live, party).name }), note: "" };
  return <Tile kind={shown ? "shared" : "idle"} bare={!shown} caption={caption} stream={joining.receiver.incoming.value.screen[0]} onShown={onShown} />;
}

/** A name gets its picture once the hub has said in which place that comes. */
function Faces({ afar, faces }: AfarProps & { faces: readonly string[] }): JSX.Element {
  const { live, joining: { receiver } } = afar.tablet;
  const wanted = receiver.state.value === "on" ? faces : [];
  useEffect(() => receiver.look(wanted), [wanted.join()]);
  const places = live.media.slots.value?.faces ?? [];
  return <>{faces.map((party) => <Tile key={party} kind="face" caption={captionOf(live, party)} stream={receiver.incoming.value.faces[places.indexOf(party)]} />)}</>;
}

function Pages({ page, pages, turn }: GalleryPage & { turn: (page: number) => void }): JSX.Element {
  return (
    <div class="af-pages">
      <Key look="plain" onPress={() => turn((page + pages - 1) % pages)}>{say("tablet.afar.page_before")}</Key>
      <span role="status">{say("tablet.afar.page", { page: page + 1, pages })}</span>
      <Key look="plain" onPress={() => turn((page + 1) % pages)}>{say("tablet.afar.page_after")}</Key>
    </div>
  );
}
