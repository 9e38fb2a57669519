/** A page set anew in large type. It is made of the page's own picture and words, so it can show nothing else. */

import { Fragment, type JSX } from "preact";
import { useEffect } from "preact/hooks";
import { type Box, placed } from "../../../../hub/client/documents/lines.ts";
import { useLoaded } from "../../../../hub/client/documents/loading.ts";
import { PageView } from "../../../../hub/client/documents/PageView.tsx";
import { GRID, type Version, type Word } from "../../../../hub/client/documents/shelf.ts";
import { say } from "../../../../hub/client/documents/words.ts";
import { theme } from "../../../../hub/client/theme.ts";
import { showOriginal } from "../layout.ts";
import type { Mark } from "../plugin.ts";
import type { Reader } from "../reader.ts";
import type { Block } from "./blocks.ts";
import { loadBlocks } from "./loading.ts";

/** The next page is prepared once this one is drawn. */
const AHEAD_MS = 300;

interface Props {
  reader: Reader;
  version: Version;
  page: Version["pages"][number];
  marks: readonly Mark[];
}

export function Reflowed(props: Props): JSX.Element {
  const { reader, version, page } = props;
  const load = (number: number) => loadBlocks(reader.source, version.id, number);
  const { value, failed } = useLoaded(`${version.id}/${page.number}`, () => load(page.number));
  useEffect(() => {
    if (value === undefined || page.number === version.pages.length) return undefined;
    const timer = setTimeout(() => void load(page.number + 1).catch(() => undefined), AHEAD_MS);
    return () => clearTimeout(timer);
  }, [value]);
  // Without its words or the script, a page still has its picture.
  const blocks = failed ? [{ kind: "picture", box: [0, 0, GRID, GRID], words: [], first: 0 } as const] : value;
  const margins = reader.plugins.value.flatMap((plugin) => plugin.margin?.(page.number) ?? []);
  const blockAt = (y: number): number => Math.max(0, (blocks ?? []).filter(({ box }) => box[1] <= y).length - 1);
  return (
    <div class="rd-flow serif" data-page={page.number} aria-busy={blocks === undefined}>
      {blocks === undefined && <p>{say("reader.loading")}</p>}
      {blocks?.map((block, index) => (
        <Fragment key={`${page.number}/${index}`}>
          {block.kind === "picture" ? <Picture {...props} block={block} /> : <Text block={block} marks={props.marks} />}
          {margins.filter(({ y }) => blockAt(y) === index).map(({ content }) => content)}
        </Fragment>
      ))}
    </div>
  );
}

function holds([x, y, width, height]: Box, [, left, top, across, down]: Word): boolean {
  const [middleX, middleY] = [left + across / 2, top + down / 2];
  return x <= middleX && middleX <= x + width && y <= middleY && middleY <= y + height;
}

/** A mark without width stands at the end of the word after which something was removed. */
function follows([x, y, width, height]: Box, [, left, top, across, down]: Word): boolean {
  return width === 0 && Math.abs(x - left - across) <= 2 && y <= top + down / 2 && top + down / 2 <= y + height;
}

function Text({ block: { kind, box, words, first }, marks }: { block: Block; marks: readonly Mark[] }): JSX.Element {
  const Tag = kind === "heading" ? "h2" : "p";
  const classes = words.map((word) => marks.flatMap((mark) => (holds(mark.box, word) ? [mark.class] : [])).join(" "));
  return (
    <Tag lang="vi" data-top={box[1]}>
      {words.map((word, index) => {
        const runsOn = classes[index] === classes[index + 1];
        const removal = marks.find((mark) => follows(mark.box, word));
        return (
          <>
            <span data-word={first + index} class={classes[index] || undefined}>
              {runsOn ? `${word[0]} ` : word[0]}
            </span>
            {!runsOn && " "}
            {removal && <small class={removal.class}>{`${say("reader.words_removed")} `}</small>}
          </>
        );
      })}
    </Tag>
  );
}

/** A part of the page's picture. A touch opens the original there, where it can be enlarged. */
function Picture({ reader, version, page, marks, block }: Props & { block: Block }): JSX.Element {
  const [x, y, width, height] = block.box;
  const open = (): void => {
    showOriginal();
    reader.turn(page.number, Math.round(y));
  };
  const whole = { width: `${(100 * GRID) / width}%`, left: `${(-100 * x) / width}%`, top: `${(-100 * y) / height}%` };
  return (
    <figure data-top={y} style={{ aspectRatio: `${width * page.width} / ${height * page.height}` }}>
      <div style={whole} aria-hidden="true">
        <PageView source={reader.source} version={version.id} page={page} night={theme.value === "dark"} pictureOnly>
          <MarkBoxes marks={marks} />
        </PageView>
      </div>
      <figcaption class="vh" lang="vi">
        {block.words.map(([text]) => text).join(" ")}
      </figcaption>
      <button type="button" aria-label={say("reader.enlarge")} onClick={open} />
    </figure>
  );
}

/** Draws marks over a page's picture. */
export function MarkBoxes({ marks }: { marks: readonly Mark[] }): JSX.Element {
  return (
    <>
      {marks.map((mark) => (
        <i class={mark.class} style={placed(mark.box)} />
      ))}
    </>
  );
}
