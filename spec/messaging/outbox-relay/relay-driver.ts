/**
 * Plays a scenario in virtual time, tells its timeline, and lets a last relay empty the outbox.
 * It does not use `timelines`: a timeline answers every port call in the end, but a crashed relay must
 * get no answer. Also, leases must run out during a publish, while transactions take no time.
 */
import { equal, holds, stringify, within } from "kata/harness";
import type { Stage } from "kata/harness/async";
import type * as Stub from "../../../katas/messaging/outbox-relay/stub.ts";
import type { Scenario } from "./inputs.ts";
import { Referee, type Round } from "./referee.ts";
import { Tables, type Write } from "./tables.ts";

const never = (): Promise<never> => new Promise(() => {});

export async function driveRelays(
  subject: typeof Stub,
  scenario: Scenario,
  { scheduler: clock, interleaving, idle, story }: Stage,
  isRude: boolean,
): Promise<void> {
  const { batch, leaseMs } = scenario;
  const [tables, referee] = [new Tables(), new Referee(scenario)];
  const outage = new Error("unreachable");
  let faults = scenario.faults ?? [];
  let [calls, boots, messages] = [0, 0, 0];
  /** The first broken rule. It is not thrown at the subject, which would catch it. */
  let broken: { error: unknown } | undefined;
  const tell = (text: string): unknown => broken ?? story.push(`at ${clock.now()} ms: ${text}`);
  const judge = <T>(check: () => T): T | undefined => {
    try {
      return check();
    } catch (error) {
      broken ??= { error };
      return undefined;
    }
  };

  const boot = (name: string) => {
    const owner = `${name}#${(boots += 1)}`;
    const state = { isAlive: true, publishMs: 0, openTicks: 0, answers: [] as number[] };
    let round: Round;
    const send = async <T>(label: string, takesMs: number, effect: () => T): Promise<T> => {
      await interleaving.point(label);
      if (!state.isAlive || broken) return never();
      calls += 1;
      const fault = faults.find(({ atCall }) => atCall === calls);
      const answer = fault?.isAfterEffect === false ? undefined : effect();
      const when = `${fault?.isAfterEffect ? "after" : "before"} its effect`;
      if (fault?.kind === "crashes") {
        tell(`${owner} crashes in ${label}, ${when}`);
        state.isAlive = false;
      }
      await (takesMs > 0
        ? new Promise<void>((resolve) => clock.after(takesMs, resolve))
        : interleaving.point(label));
      if (!state.isAlive) return never();
      // A commit that was the last thing told needs no second line.
      if (fault || !story.at(-1)?.includes(`${owner} commits ${label}`))
        tell(`${owner}: ${label} ${fault ? `rejects ${when}` : "resolves"}`);
      if (fault) throw outage;
      return answer as T;
    };
    const db: Stub.Db = {
      transaction(body) {
        round.lastTransactionMs = clock.now();
        const transact = (): ReturnType<typeof body> => {
          const writes: Write[] = [];
          const answer = tables.transact(body, writes);
          tell(`${owner} commits a transaction that ${tellWrites(writes)}`);
          return answer;
        };
        return send("a transaction", 0, transact).catch((error: unknown) => {
          if (error === outage) round.hasDbError = true;
          throw error;
        });
      },
    };
    const broker: Stub.Broker = {
      async publish(message) {
        const label = `publish(${message?.id})`;
        tell(`${owner} calls ${label}`);
        const publish =
          judge(() => referee.publish(round, message, clock.now())) ?? (await never());
        try {
          await send(label, state.publishMs, () => {});
          publish.state = "resolved";
        } catch (error) {
          publish.state = "rejected";
          throw error;
        }
      },
    };
    const options = { db, broker, clock, owner, batch, leaseMs };
    const relay = new subject.OutboxRelay(options);
    if (isRude) Object.assign(options, { batch: 1_000, leaseMs: 1 });
    const tick = async (publishMs: number): Promise<void> => {
      if (state.openTicks++ === 0) [round, state.answers] = [referee.begin(owner, clock.now()), []];
      round.ticks += 1;
      state.publishMs = publishMs;
      tell(`${owner} ticks`);
      try {
        const answer = await relay.tick();
        state.answers.push(answer);
        tell(`${owner}: tick -> ${stringify(answer)}`);
      } catch (error) {
        tell(`${owner}: tick rejects with ${String(error)}`);
        if (!round.hasDbError) broken ??= { error };
      }
      if (--state.openTicks === 0) judge(() => referee.end(round, state.answers, clock.now()));
    };
    return { state, tick };
  };

  const commit = (keys: readonly string[], rollsBack = false): void => {
    // IDs do not sort in the order of enqueueing, either as text or as numbers.
    const list = keys.map((key) => ({
      id: `${key}${((messages += 1) * 7) % 1_009}`,
      key,
      body: [{ n: messages }, null, 0, ""][messages % 4] as Stub.Json,
    }));
    tell(
      `a transaction enqueues ${list.map(({ id }) => id).join(", ")} and ${rollsBack ? "rolls back" : "commits"}`,
    );
    try {
      tables.transact((tx) => {
        for (const message of list) subject.enqueue(tx, { ...message });
        if (rollsBack) throw outage;
      });
      for (const message of list) referee.commit(message);
    } catch (error) {
      if (error !== outage) throw error;
    }
  };

  const relays = new Map<string, ReturnType<typeof boot>>();
  for (const step of scenario.steps) {
    if (step.atMs > clock.now()) {
      await interleaving.run();
      while ((clock.nextDueMs ?? Infinity) < step.atMs) {
        await clock.advance(clock.nextDueMs! - clock.now());
        await interleaving.run();
      }
      await clock.advance(step.atMs - clock.now());
    }
    if ("enqueue" in step) commit(step.enqueue, step.rollsBack);
    else {
      if (!relays.get(step.tick)?.state.isAlive) relays.set(step.tick, boot(step.tick));
      void relays.get(step.tick)!.tick(step.publishMs);
    }
  }
  await idle();

  faults = [];
  await clock.advance(leaseMs);
  const last = relays.set("last", boot("last")).get("last")!;
  for (let i = 0; i <= messages && last.state.answers[0] !== 0 && !broken; i += 1) {
    void last.tick(0);
    await idle();
  }
  if (broken) throw broken.error;
  const isStuck = [...relays.values()].some(({ state }) => state.isAlive && state.openTicks > 0);
  holds(!isStuck, "the ticks when nothing more can happen", "all have settled", "one is pending");
  equal(referee.unpublished, [], "committed messages that were never published successfully");
  within(tables.count("outbox"), 0, 4 + 4 * boots, "the rows of the empty outbox");
  equal(tables.count(""), tables.count("outbox") + tables.count("inbox"), "the rows in all tables");
}

/** The rows are the subject's own design, so they are shown as they are. */
function tellWrites(writes: readonly Write[]): string {
  const brief = (row: string): string => (row.length > 60 ? `${row.slice(0, 60)}…` : row);
  const told = writes.slice(0, 4).map(({ table, key, before, after }) => {
    const row = `${table}[${JSON.stringify(key)}]`;
    if (after !== undefined) return `sets ${row} to ${brief(after)}`;
    return `deletes ${row}, which was ${brief(before ?? "absent")}`;
  });
  if (writes.length > told.length) told.push(`writes ${writes.length - told.length} more`);
  return told.join("; ") || "writes nothing";
}
