/** One line of a brief. It is never shortened: a cut could take a "không" or a condition with it. */

import type { JSX } from "preact";
import type { Line, Piece } from "../../../../hub/client/documents/brief.ts";
import { say } from "../../../../hub/client/documents/words.ts";
import { Icon } from "../../../../hub/client/parts/Icon.tsx";
import type { Reader } from "../reader.ts";

function Words({ piece: [words, mark] }: { piece: Piece }): JSX.Element {
  if (mark === "") return <>{words}</>;
  if (mark === "strong") return <b>{words}</b>;
  const Tag = mark === "removed" ? "del" : "ins";
  // Few screen readers announce these tags.
  return (
    <Tag>
      <span class="vh">[{say(`reader.brief_${mark}`)} </span>
      {words}
      <span class="vh">]</span>
    </Tag>
  );
}

function Content({ line, opens }: { line: Line; opens: boolean }): JSX.Element {
  return (
    <>
      {line.label && <span class="br-label">{line.label} </span>}
      <span class="br-words">
        {line.lead.map((lead) => (
          <span key={lead} class="br-lead serif" lang="vi">
            {lead}{" "}
          </span>
        ))}
        <span class="br-text serif" lang={line.quoted ? "vi" : undefined}>
          {line.quoted && "“"}
          {line.pieces.map((piece, index) => (
            <Words key={index} piece={piece} />
          ))}
          {line.quoted && "”"}
        </span>{" "}
        {line.scanned && <small>{say("reader.brief_scanned")} </small>}
      </span>
      {(line.aside || line.aside_label) && (
        <span class="br-aside">
          <small>{line.aside_label}</small> {line.unanswered ? <b>{line.aside}</b> : line.aside}{" "}
        </span>
      )}
      <span class="br-where">
        {line.where}
        {opens && <Icon name="next" />}
      </span>
    </>
  );
}

interface BriefLineProps {
  reader: Reader;
  line: Line;
  /** Hears that the line opens its paper. */
  onOpen?: () => void;
}

export function BriefLine({ reader, line, onOpen }: BriefLineProps): JSX.Element {
  const open = (): void => {
    onOpen?.();
    reader.open(line.version, line.page, line.y);
  };
  if (line.version !== 0) {
    return (
      <button type="button" class="br-line" data-line={line.key} onClick={open}>
        <Content line={line} opens />
      </button>
    );
  }
  if (line.path !== "" && reader.online.value) {
    return (
      <a class="br-line" href={line.path}>
        <Content line={line} opens />
      </a>
    );
  }
  return (
    <div class="br-line">
      <Content line={line} opens={false} />
    </div>
  );
}
