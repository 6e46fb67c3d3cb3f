import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import type { Rerun } from "../../calculate/reruns.ts";
import type { Hop } from "../../design/design.ts";
import { RUNS } from "../../task/further-attributes.ts";
import { askAttribute } from "../ask.ts";
import type { Finding } from "../check.ts";

/** Steps that follow from what is drawn. They can meet a condition, but never count against a design. */
export interface ImpliedSteps {
  readonly hops: readonly Hop[];
  /** The route in which they are taken, with these steps in their places. */
  readonly route: Route;
  /** What has to be answered before they count. */
  readonly question?: Finding | undefined;
}

/** The steps of the requests that jobs run again, and the batches that a reply waits for. */
export function impliedSteps(blueprint: Blueprint): ImpliedSteps[] {
  const implied: ImpliedSteps[] = [];
  for (const route of blueprint.routes) {
    for (const rerun of blueprint.reruns) {
      const at = route.hops.indexOf(rerun.call);
      if (at === -1) continue;
      const hops = route.hops.toSpliced(at + 1, 0, ...rerun.hops);
      const question = rerun.isOpen ? askWhichRequest(blueprint, rerun) : undefined;
      // A consumer that runs a request again does the work of a job.
      implied.push({ hops: rerun.hops, route: { ...route, request: undefined, hops }, question });
    }
    if (route.hops.every(({ batchWaitSeconds }) => batchWaitSeconds === undefined)) continue;
    const hops = route.hops.map((hop) =>
      hop.batchWaitSeconds === undefined ? hop : { ...hop, isBeforeReply: true },
    );
    implied.push({ hops, route: { ...route, hops } });
  }
  return implied;
}

/** Asks which request a call runs again, offering only those that the called box handles. */
function askWhichRequest({ task, reruns }: Blueprint, { call }: Rerun): Finding {
  const question = askAttribute(task, call, RUNS);
  if (question.asks === undefined) return question;
  const handled = reruns.filter((it) => it.call === call).map(({ request }) => request);
  const offered = Object.entries(question.asks.choices).filter(
    ([id]) => id === "none" || handled.includes(id),
  );
  return { ...question, asks: { ...question.asks, choices: Object.fromEntries(offered) } };
}
