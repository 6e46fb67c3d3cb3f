import type { DesignTask } from "../../../../graders/designs/index.ts";
import { KINDS } from "../layout/kinds.ts";

const BY_VERB: Readonly<Record<string, string>> = {
  call: "Add a Provider from the palette, and click it.",
  visit: "Add a Provider from the palette, and draw an arrow from the client to it.",
  hold: "On the client's arrow, choose “Keep the connection open”.",
  push: "Drag from the dot under a server to the client.",
  send: "Add a Queue from the palette, and click it.",
  work: "Choose it on the arrow to the box that does it, or press “Work inside” under the steps.",
};

/** How a step that a request lacks gets onto the board. */
export function howToDraw(task: DesignTask, request: string, step = ""): string | undefined {
  const [verb = "", name = ""] = step.split(" ");
  const data = task.data[name];
  if (verb in BY_VERB || data === undefined) return BY_VERB[verb];
  const kinds = data.needs?.kinds.map((kind) => KINDS[kind].name).join(" or ");
  const store = `a store for “${name}”${kinds === undefined ? "" : ` (${kinds})`}`;
  const { neverWaitsFor = {}, mustFollow = [] } = task.requests[request] ?? {};
  if (!(step in neverWaitsFor))
    return `Draw an arrow to ${store}. If the board has no such box, add one from the palette.`;
  return mustFollow.includes(step)
    ? `The user must not wait for that, and a crash must not lose it. So start the next arrow from the database, not from the service, and go to a Queue, a Worker, and ${store}.`
    : `The user must not wait for that. One way leads through a Queue and a Worker to ${store}.`;
}
