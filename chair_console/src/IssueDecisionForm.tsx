/** Puts the groups of issues for questioning to the vote, or records how the council has decided on them. */

import type { JSX } from "preact";
import type { Desk } from "./desk.ts";
import { Text, useFields } from "./ElectionForms.tsx";
import { nameOf } from "./facts.ts";
import { FormFrame } from "./FormFrame.tsx";
import { withProposedForm } from "./hands.ts";
import { openVotes } from "./committee.ts";
import { OTHERWISE, VOTE_NOW, decisionCommands, groupsFor, usualDecision } from "./issue-decision.ts";
import { say } from "./words.ts";

export function IssueDecisionForm({ desk, item }: { desk: Desk; item: string }): JSX.Element {
  const f = desk.facts.value;
  const [draft, change] = useFields(() => usualDecision(f, item));
  const groups = groupsFor(f, item);
  const undecided = groups.some(({ id, stage }) => stage === "proposed" && draft.groups.includes(id));
  const toggle = (id: string, on: boolean): void =>
    change({ groups: on ? [...draft.groups, id] : draft.groups.filter((other) => other !== id) });
  return (
    <FormFrame
      desk={desk}
      title={say("desk.step.decide_issues")}
      submit={say(undecided && draft.how === VOTE_NOW ? "desk.prepare" : "desk.record")}
      lacks={draft.groups.length === 0 ? say("desk.issues_choose") : undefined}
      onSubmit={() => desk.askInTurn(decisionCommands(f, item, draft).map((command) => withProposedForm(f, command)))}
    >
      <fieldset class="picks tall">
        <legend>{say("desk.issues_choose")}</legend>
        {groups.map(({ id, title, respondents }) => (
          <label class="pick" key={id}>
            <input
              type="checkbox"
              checked={draft.groups.includes(id)}
              onChange={(event) => toggle(id, event.currentTarget.checked)}
            />
            <span>
              <b>{title}</b> <small>{respondents.map((person) => nameOf(f, person)).join(", ")}</small>
            </span>
          </label>
        ))}
      </fieldset>
      {undecided && (
        <label class="inp">
          <span>{say("desk.issues_how")}</span>
          <select value={draft.how} onChange={(event) => change({ how: event.currentTarget.value })}>
            <option value={VOTE_NOW}>{say("desk.issues_vote_now")}</option>
            {openVotes(f).map(({ id, title }) => (
              <option key={id} value={id}>
                {say("desk.issues_voted", { title })}
              </option>
            ))}
            <option value={OTHERWISE}>{say("desk.issues_otherwise")}</option>
          </select>
        </label>
      )}
      {undecided && draft.how === OTHERWISE && (
        <Text
          word={say("desk.issues_decision")}
          value={draft.decision}
          required
          onText={(decision) => change({ decision })}
        />
      )}
    </FormFrame>
  );
}
