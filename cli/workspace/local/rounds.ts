import { z } from "zod";
import { LEVELS } from "../../../graders/worksheet/interview/session-event.ts";
import type { RoundsApi } from "../api/rounds.ts";
import { checked } from "./checked.ts";
import type { LocalContext } from "./local-context.ts";
import type * as StoredRounds from "./stored-rounds.ts";

const ById = z.object({ id: z.string().regex(/^[\w-]{1,150}$/) });
const Setup = z.object({ system: z.string().max(100), level: z.enum(LEVELS), minutes: z.int() });
const Entries = ById.extend({
  position: z.int().positive(),
  events: z.array(z.unknown()).max(10_000).readonly(),
});

export function localRounds(ctx: LocalContext): RoundsApi {
  let last: Promise<unknown> = Promise.resolve();
  /** One at a time, so that two tabs cannot both extend or finish a round. */
  const inTurn = <Result>(
    task: (rounds: typeof StoredRounds) => Result | Promise<Result>,
  ): Promise<Result> => {
    const result = last.then(() => import("./stored-rounds.ts")).then(task);
    last = result.catch(() => {});
    return result;
  };
  return {
    overview: () => inTurn(({ roundsOverview }) => roundsOverview(ctx)),
    start: checked(Setup, (setup) => inTurn(({ startRound }) => startRound(ctx, setup))),
    read: checked(ById, ({ id }) => inTurn(({ readRound }) => readRound(ctx, id))),
    log: checked(Entries, ({ id, position, events }) =>
      inTurn(({ logEvents }) => logEvents(ctx, id, position, events)),
    ),
    finish: checked(ById, ({ id }) => inTurn(({ finishRound }) => finishRound(ctx, id))),
    drop: checked(ById, ({ id }) => inTurn(({ dropRound }) => dropRound(ctx, id))),
  };
}
