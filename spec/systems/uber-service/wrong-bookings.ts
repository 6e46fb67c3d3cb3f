import type { RequestTo, World, WrongAnswer } from "kata/harness/system";
import type { Service } from "../../../katas/systems/uber-service/stub.ts";

type Accept = RequestTo<Service, "accept">;
type Finish = RequestTo<Service, "finish">;

/** Every `true` that books somebody twice, and every `false` without a reason. */
export function* wrongBookings(world: World<Service>): Iterable<WrongAnswer> {
  const accepts = world.requestsTo("accept");
  const finishes = world.requestsTo("finish");
  for (const about of accepts) {
    // Once its trip is finishing, a copy of the winner's accept may get either answer.
    if (!about.isAnswered || isLateCopy(about, finishes)) continue;
    const { driver, trip } = about.args;
    const rivals = accepts.filter(({ args }) => (args.driver === driver) !== (args.trip === trip));
    if (about.result === true) {
      const first = rivals.find((rival) => excludes(rival, about, finishes))?.args;
      if (first === undefined) continue;
      const reason =
        first.trip === trip
          ? `${trip} went to ${first.driver}`
          : `${driver} is still on ${first.trip}`;
      yield { rule: 3, about, expected: `false: ${reason}`, actual: "true" };
    } else if (about.result !== false || !rivals.some((rival) => excuses(rival, about, finishes))) {
      const expected = `true: ${trip} has no other driver, and ${driver} no other trip`;
      yield { rule: 4, about, expected, actual: JSON.stringify(about.result) ?? "undefined" };
    }
  }
}

/** Whether the rival certainly had the trip or the driver when `accept` was answered. */
function excludes(rival: Accept, accept: Accept, finishes: readonly Finish[]): boolean {
  if (rival.result !== true || rival.endMs > accept.endMs) return false;
  if (rival.args.trip === accept.args.trip) return true;
  return !finishesOf(rival, finishes).some(({ startMs }) => startMs < accept.endMs);
}

/** Whether the rival may have had either at some moment of `accept`. Without an answer, it may have won. */
function excuses(rival: Accept, accept: Accept, finishes: readonly Finish[]): boolean {
  if (rival.startMs > accept.endMs) return false;
  if (rival.result === false || isLateCopy(rival, finishes)) return rival.endMs >= accept.startMs;
  if (rival.args.trip === accept.args.trip) return true;
  return !finishesOf(rival, finishes).some(({ endMs }) => endMs < accept.startMs);
}

function isLateCopy(accept: Accept, finishes: readonly Finish[]): boolean {
  return finishesOf(accept, finishes).some(({ startMs }) => startMs < accept.endMs);
}

function finishesOf({ args }: Accept, finishes: readonly Finish[]): Finish[] {
  return finishes.filter((it) => it.args.driver === args.driver && it.args.trip === args.trip);
}
