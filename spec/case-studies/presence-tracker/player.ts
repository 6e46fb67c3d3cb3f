/** Plays a script of `presence-tracker`, and reports what the calls return and the listeners hear. */
import { type Call, perform, type Player, stringify, type TimedCall } from "kata/harness";
import { VirtualScheduler } from "kata/kit";
import type * as Stub from "../../../katas/case-studies/presence-tracker/stub.ts";

/**
 * `subscribe(watcher, user, "L1")` names its listener, and `unsubscribe("L1")` calls what it returned.
 * `onNextCall("L1", action)` makes that listener do something, once.
 */
export type Method = keyof Stub.PresenceTracker | "unsubscribe" | "onNextCall" | "throw" | "wait";
export type Step = TimedCall<Method> & { readonly isEarly?: true };
export type Setup = Omit<Stub.PresenceOptions, "scheduler">;
export type Create = new (options: Stub.PresenceOptions) => Stub.PresenceTracker;

interface Line {
  readonly atMs: number;
  readonly userId: string;
  text: string;
}

export function play(
  Tracker: Create,
  setup: Setup,
  scheduler = new VirtualScheduler(),
): Player<Step> {
  const tracker = new Tracker({ ...setup, scheduler });
  const unsubscribes = new Map<unknown, () => void>();
  const actions = new Map<unknown, Call<Method>[]>();
  const lines: Line[] = [];
  let running = 0;

  const listenerNamed = (name: string): Stub.Listener => {
    return (userId, presence) => {
      const atMs = scheduler.now();
      const state = `${presence.online ? "online" : "offline"}, last seen ${presence.lastSeen}`;
      const line = { atMs, userId, text: `${atMs} ms, ${name}: ${userId} is ${state}` };
      if (running > 0) line.text += ", inside another listener";
      lines.push(line);
      // The next listener must not see this.
      Reflect.set(presence, "lastSeen", "(changed by an earlier listener)");
      running += 1;
      try {
        for (const action of actions.get(name)?.splice(0) ?? []) {
          const answer = act(action);
          if (answer !== undefined) line.text += `; ${action.text} -> ${stringify(answer)}`;
        }
      } finally {
        running -= 1;
      }
    };
  };

  function act(step: Call<Method>): unknown {
    const { method, args } = step;
    if (method === "throw") throw new Error("a listener's own error");
    if (method === "subscribe") {
      const [watcherId, userId, name] = args as [string, string, string];
      unsubscribes.set(name, tracker.subscribe(watcherId, userId, listenerNamed(name)));
    } else if (method === "unsubscribe") {
      unsubscribes.get(args[0])?.();
    } else if (method === "onNextCall") {
      actions.set(args[0], [...(actions.get(args[0]) ?? []), args[1] as Call<Method>]);
    } else if (method === "get") {
      const presence = tracker.get(args[0] as string);
      return { online: presence.online, lastSeen: presence.lastSeen };
    } else if (method !== "wait") {
      return perform(tracker, step as Call<"heartbeat">);
    }
    return undefined;
  }

  return (step) => {
    const gapMs = step.atMs - scheduler.now();
    if (!step.isEarly) {
      scheduler.advanceSync(gapMs);
    } else if (gapMs > 0) {
      scheduler.advanceSync(gapMs - 1);
      scheduler.stall(1);
    }
    const returned = act(step);
    const answer = returned === undefined ? {} : { returned };
    if (step.isEarly) return answer;
    scheduler.advanceSync(0);
    const heard = lines
      .splice(0)
      .sort(byTimeAndUser)
      .map(({ text }) => text);
    return heard.length === 0 ? answer : { ...answer, heard };
  };
}

function byTimeAndUser(a: Line, b: Line): number {
  return a.atMs - b.atMs || Number(a.userId > b.userId) - Number(a.userId < b.userId);
}
