/** The rules, as checks on a simulated run. */
import type { Invariant, TraceEvent, World } from "kata/harness";
import type { Answer, Options, Output } from "../../../katas/consensus/leader-election/stub.ts";

export const options: Options = { maxDelay: 40, heartbeatEvery: 100 };

/** Rule 4: the time to settle after the last crash or boot. */
const SETTLE_MS = 10 * options.maxDelay + 5 * options.heartbeatEvery;

const CHANGES = ["crash", "boot"] as const;
const isChange = ({ kind }: TraceEvent): boolean => kind === "crash" || kind === "boot";

/** Each node's last output in its current boot. */
class Followed {
  readonly #last = new Map<string, { readonly boot: number; readonly leader: string }>();

  hear({ node, data }: TraceEvent, world: World): void {
    this.#last.set(node, { boot: world.bootOf(node), leader: (data as Output).leader });
  }

  by(node: string, world: World): string | undefined {
    const last = this.#last.get(node);
    return last?.boot === world.bootOf(node) ? last.leader : undefined;
  }
}

function highestUp(world: World): string {
  return world.nodeIds.findLast((node) => world.isUp(node)) ?? "nobody";
}

/** Checked whenever a node does anything. */
export const settles: Invariant = {
  name: `${SETTLE_MS} ms after the last crash or boot, all nodes follow the highest live node`,
  on: [...CHANGES, "emit", "send", "timer", "request"],
  start: () => {
    const followed = new Followed();
    let changedAt = 0;
    return (event, world) => {
      const { at, kind, node } = event;
      if (isChange(event)) {
        changedAt = at;
        return undefined;
      }
      const whom = followed.by(node, world) ?? "nobody";
      if (kind === "emit") followed.hear(event, world);
      if (at <= changedAt + SETTLE_MS) return undefined;
      const highest = highestUp(world);
      if (whom === highest) return undefined;
      return `${node} follows ${whom}; the highest node up since ${changedAt} ms is ${highest}`;
    };
  },
};

export const staysSilent: Invariant = {
  name: `no output later than ${SETTLE_MS} ms after the last crash or boot`,
  on: [...CHANGES, "emit"],
  start: () => {
    let changedAt = 0;
    return (event) => {
      if (isChange(event)) changedAt = event.at;
      else if (event.at > changedAt + SETTLE_MS) {
        const { leader } = event.data as Output;
        const since = event.at - changedAt;
        return `${event.node} emits leader ${leader}, ${since} ms after the last crash or boot`;
      }
      return undefined;
    };
  },
};

export const neverLower: Invariant = {
  name: "an output names a node, and never a lower one",
  on: ["emit"],
  start:
    () =>
    ({ node, data }, { nodeIds }) => {
      const { leader } = data as Output;
      if (!nodeIds.includes(leader)) return `${node} emits leader ${leader}, which is no node`;
      return leader < node ? `${node} follows ${leader}, which is lower` : undefined;
    },
};

export const passesNobodyOver: Invariant = {
  name: `nobody leads over a higher node that has been up for ${SETTLE_MS} ms`,
  on: [...CHANGES, "emit"],
  start: () => {
    const bootedAt = new Map<string, number>();
    return ({ at, kind, node, data }, world) => {
      if (kind === "boot") bootedAt.set(node, at);
      if (kind !== "emit" || (data as Output).leader !== node) return undefined;
      const above = world.nodeIds.filter((other) => other > node && world.isUp(other));
      const passed = above.find((other) => at - (bootedAt.get(other) ?? 0) >= SETTLE_MS);
      if (passed === undefined) return undefined;
      return `${node} leads, and ${passed} has been up since ${bootedAt.get(passed) ?? 0} ms`;
    };
  },
};

/** Consecutive outputs differ. An answer is the last output, or null before settling. */
export const answersAgree: Invariant = {
  name: "answers agree with outputs",
  on: [...CHANGES, "emit", "reply"],
  start: () => {
    const followed = new Followed();
    let changedAt = 0;
    return (event, world) => {
      const { node, data, at, kind } = event;
      if (isChange(event)) {
        changedAt = at;
        return undefined;
      }
      const told = followed.by(node, world);
      if (kind === "emit") {
        followed.hear(event, world);
        const { leader } = data as Output;
        return leader === told ? `${node} emits leader ${leader} twice in a row` : undefined;
      }
      const { leader } = data as Answer;
      if (leader === null && at > changedAt + SETTLE_MS) {
        return `${node} answers that it knows no leader, ${at - changedAt} ms after the last crash or boot`;
      }
      if (leader === null || leader === told) return undefined;
      return `${node} answers that it follows ${leader}; its last output is ${told ?? "none"}`;
    };
  },
};

const WINDOW_MS = 10_000;

/** Limits messages during a crash-free start, and in the 10 s after settling. */
export const isQuiet: Invariant = {
  name: "few messages",
  on: [...CHANGES, "send"],
  start: () => {
    let changedAt = 0;
    const early = new Tally();
    let late = new Tally();
    return (event, { nodeIds }) => {
      const { at, node, peer, data } = event;
      if (isChange(event)) {
        changedAt = at;
        late = new Tally();
      }
      if (isChange(event) || node === peer) return undefined;
      const n = nodeIds.length;
      const settledAt = changedAt + SETTLE_MS;
      if (at <= settledAt) {
        early.add(data);
        const most = 3 * n * n + 10 * n;
        if (changedAt > 0 || early.count <= most) return undefined;
        return `${n} nodes send more than ${most} messages before they are settled: ${early.text}`;
      }
      if (at > settledAt + WINDOW_MS) return undefined;
      late.add(data);
      const most = (2 * (n - 1) * WINDOW_MS) / options.heartbeatEvery;
      if (late.count <= most) return undefined;
      const when = `in ${at - settledAt} of the 10,000 ms after they are settled`;
      return `${n} nodes send more than ${most} messages ${when}: ${late.text}`;
    };
  },
};

/** Counts messages by type, for the failure report. */
class Tally {
  count = 0;
  readonly #byType = new Map<string, number>();

  add(message: unknown): void {
    this.count += 1;
    const { type } = (message ?? {}) as { type?: unknown };
    const name = typeof type === "string" ? type : "without a type";
    this.#byType.set(name, (this.#byType.get(name) ?? 0) + 1);
  }

  get text(): string {
    const most = [...this.#byType].toSorted(([, a], [, b]) => b - a).slice(0, 4);
    return most.map(([type, count]) => `${count} ${type}`).join(", ");
  }
}

export const answersAtOnce: Invariant = {
  name: "a node that stays up replies in the millisecond in which it is asked",
  on: ["request", "reply", "crash", "send", "timer", "give-up"],
  start: () => {
    const open = new Map<string | undefined, { node: string; at: number }>();
    return ({ kind, node, note: ticket, at }) => {
      for (const [name, asked] of open) {
        if (at > asked.at) return `${asked.node} has not answered the request of ${asked.at} ms`;
        if (kind === "crash" && asked.node === node) open.delete(name);
      }
      if (kind === "request") open.set(ticket, { node, at });
      if (kind === "reply") open.delete(ticket);
      return undefined;
    };
  },
};
