/** Says that a session is a demonstration or a rehearsal. Under `nghitruong demo` it leads back to the start page. */

import type { JSX } from "preact";

export function SessionBadge({ label }: { label: string }): JSX.Element {
  const { start } = document.body.dataset;
  const badge = <span class="tag">{label}</span>;
  if (start === undefined) return <span class="session-badge">{badge}</span>;
  // The trial vote shows the screens in frames.
  return (
    <a class="session-badge" href={start} target="_top">
      {badge}
    </a>
  );
}
