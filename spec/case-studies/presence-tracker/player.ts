/** Opens a tracker for scripts. The answer to a step includes what the listeners have heard. */
import { type Call, perform, stringify, type Surroundings } from "kata/harness";
import { VirtualScheduler } from "kata/kit";
import type * as Stub from "../../../katas/case-studies/presence-tracker/stub.ts";

export interface Setup extends Omit<Stub.PresenceOptions, "scheduler"> {
  /** They subscribe to "ana" at the start. */
  readonly watchers?: readonly string[];
  /** Every step but `wait` runs ahead of the timers of its millisecond. */
  readonly beforeTimers?: true;
}

export function openTracker(
  { PresenceTracker }: Pick<typeof Stub, "PresenceTracker">,
  { ttlMs, graceMs, watchers = [], beforeTimers }: Setup,
  { clock, log }: Surroundings,
): object {
  const scheduler = new VirtualScheduler();
  const tracker = new PresenceTracker({ ttlMs, graceMs, scheduler });
  const unsubscribes = new Map<string, () => void>();
  const actions = new Map<string, Call[]>();
  const heard: { atMs: number; userId: string; text: string }[] = [];
  let listening: Stub.Presence | undefined;

  function listen(name: string, userId: string, presence: Stub.Presence): void {
    const [atMs, outer] = [scheduler.now(), listening];
    const state = `${presence.online ? "online" : "offline"}, last seen ${presence.lastSeen}`;
    const line = { atMs, userId, text: `${name} hears at ${atMs} ms: ${userId} is ${state}` };
    if (outer !== undefined) line.text += ", inside another listener";
    heard.push(line);
    listening = presence;
    try {
      for (const action of actions.get(name)?.splice(0) ?? []) {
        const answer = perform(steps, action as Call<"get">);
        if (action.method === "get") line.text += `, and ${action.text} is ${stringify(answer)}`;
      }
    } finally {
      listening = outer;
    }
  }

  const steps = {
    heartbeat: (user: string, device: string) => tracker.heartbeat(user, device),
    disconnect: (user: string, device: string) => tracker.disconnect(user, device),
    onlineCount: () => tracker.onlineCount(),
    get(user: string): Stub.Presence {
      const { online, lastSeen } = tracker.get(user);
      return { online, lastSeen };
    },
    subscribe(watcher: string, user: string): string {
      const name = `L${unsubscribes.size + 1}`;
      unsubscribes.set(
        name,
        tracker.subscribe(watcher, user, (id, it) => listen(name, id, it)),
      );
      return name;
    },
    unsubscribe: (name: string) => unsubscribes.get(name)?.(),
    onNextCall: (name: string, action: Call) =>
      void actions.set(name, [...(actions.get(name) ?? []), action]),
    changeItsArgument: () => void Reflect.set(listening!, "lastSeen", "changed by a listener"),
    throw(): never {
      throw new Error("a listener's own error");
    },
    pendingTimers: () => scheduler.pending,
    wait: () => undefined,
  };
  for (const watcher of watchers) steps.subscribe(watcher, "ana");

  function play(method: string, args: unknown[]): unknown {
    const [gapMs, isEarly] = [clock.now() - scheduler.now(), beforeTimers && method !== "wait"];
    if (gapMs > 0) scheduler.advanceSync(isEarly ? gapMs - 1 : gapMs);
    if (gapMs > 0 && isEarly) scheduler.stall(1);
    const answer = perform(steps, { method, args } as unknown as Call<"get">);
    if (isEarly) return answer;
    scheduler.advanceSync(0);
    heard.sort(
      (a, b) => a.atMs - b.atMs || Number(a.userId > b.userId) - Number(a.userId < b.userId),
    );
    for (const { text } of heard.splice(0)) log(text);
    return answer;
  }
  return Object.fromEntries(
    Object.keys(steps).map((method) => [method, (...args: unknown[]) => play(method, args)]),
  );
}
