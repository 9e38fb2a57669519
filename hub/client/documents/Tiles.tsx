/** The sharp tiles over an enlarged map. Only those in sight are loaded: all would take 200 MB of a tablet's memory. */

import type { JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { useAddress, useLoaded } from "./loading.ts";
import type { Source, TileGrid } from "./shelf.ts";

/** Below this width of a tile, the page's own picture will do, and too many tiles would be in sight. */
const LEAST_TILE_PX = 320;

interface PageProps {
  source: Source;
  version: number;
  page: number;
}
interface TileProps extends PageProps {
  name: string;
}

export function Tiles({ grid: { columns, rows }, ...page }: PageProps & { grid: TileGrid }): JSX.Element {
  const layer = useRef<HTMLDivElement>(null);
  const [enlarged, setEnlarged] = useState(false);
  useEffect(() => {
    const watcher = new ResizeObserver(([entry]) =>
      setEnlarged((entry?.contentRect.width ?? 0) >= columns * LEAST_TILE_PX),
    );
    if (layer.current) watcher.observe(layer.current);
    return () => watcher.disconnect();
  }, [columns]);
  const names = Array.from(
    { length: columns * rows },
    (_, at) => `${(at % columns) + 1}-${Math.floor(at / columns) + 1}`,
  );
  return (
    <div ref={layer} class="leaf-tiles" style={{ gridTemplate: `repeat(${rows}, 1fr) / repeat(${columns}, 1fr)` }}>
      {enlarged && names.map((name) => <Cell key={name} name={name} {...page} />)}
    </div>
  );
}

function Cell(tile: TileProps): JSX.Element {
  const cell = useRef<HTMLDivElement>(null);
  const [inSight, setInSight] = useState(false);
  useEffect(() => {
    const watcher = new IntersectionObserver((entries) => setInSight(entries.at(-1)?.isIntersecting === true));
    if (cell.current) watcher.observe(cell.current);
    return () => watcher.disconnect();
  }, []);
  return (
    <div ref={cell} data-tile={tile.name}>
      {inSight && <Tile {...tile} />}
    </div>
  );
}

function Tile({ source, version, page, name }: TileProps): JSX.Element | null {
  const address = useAddress(useLoaded(`${version}/${page}/${name}`, () => source.tile(version, page, name)).value);
  return address ? <img src={address} alt="" /> : null;
}
