import { readFileSync } from "node:fs";
import type { KataOnDisk } from "../../katas/catalog/read-index.ts";
import { fullStatement, roundSectionsOf } from "../../katas/catalog/statement-text.ts";
import type { KataRound } from "../../model/kata-manifest.ts";

/** The interviewer's task and how it is scored, in Markdown. */
export function scalingTask({ task, acts }: KataRound): string {
  const names = new Intl.ListFormat("en").format(acts.map((act) => `**${act}**`));
  return `${task}\n\nThe service that you get is correct, but it breaks under load. An act is a load test with limits. Make the service pass ${names}. Each act earns an equal share of the points, as long as the service stays correct.\n`;
}

/** The task, followed by the parts of the kata's statement that apply to the round. */
export function scalingStatement({ slug, paths }: KataOnDisk, round: KataRound): string {
  const statement = fullStatement(readFileSync(paths.statement, "utf8"), slug);
  const sections = roundSectionsOf(statement, [...round.acts, ...round.keeps]);
  return `${scalingTask(round)}\nThe rules are those of the whole kata, but only the acts below are run.\n\n${sections}`;
}
