import type { RoundScore } from "../../rounds/design/report/score-round.ts";
import { plural } from "../../model/plural.ts";
import type { Session } from "../../rounds/design/session.ts";
import { listWithin, shorten } from "./shorten.ts";

const WORDS = { request: 6, requests: 18 };

/** Lists what the score does not cover. */
export function notJudged(session: Session, score: RoundScore): string[] {
  const { requests } = session.system.design;
  const { design, diagram } = score.final;
  const optional = (design?.requests.sketched ?? []).map((id) =>
    shorten(requests[id]?.label ?? id, WORDS.request),
  );
  const undos = session.events.filter(({ kind }) => kind === "rewound").length;
  const untested = score.best.design.challenges.filter(
    ({ reasons }) => reasons[0]?.rule === "challenge-not-asked",
  ).length;
  return [
    untested > 0 &&
      `${untested} open ${plural(untested, "test")}. You can still write the statements and see them run, on the board or with \`kata worksheet grade\`. This result stays as it is.`,
    diagram.isDrawn &&
      optional.length > 0 &&
      `${optional.length} of ${Object.keys(requests).length} requests, optional and not drawn in full: ${listWithin(optional, WORDS.requests).join("; ")}.`,
    undos > 0 &&
      `${undos} ${plural(undos, "drawing")} that you undid, and any result or question that followed. What you drew next may count as your first try.`,
    design?.isComputed === false &&
      "Load and failures, which kata computes only once the required requests work.",
  ].filter((it) => it !== false);
}
