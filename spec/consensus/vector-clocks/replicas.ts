/** Runs of replicas, and a referee that keeps plain sets of writes where a replica has counts. */
import fc from "fast-check";
import { equal, inSwarm, type Script, stringify } from "kata/harness";
import type { Crdt, CrdtStep } from "kata/harness/check";
import type * as Stub from "../../../katas/consensus/vector-clocks/stub.ts";
import { nodesOf, runs, type RunStep } from "../message-runs/runs.ts";

/** What an event does with the earlier event that it hears of. With none, it is a blind put. */
type Use = "put" | "absorb";
type Step = RunStep<{ readonly use: Use; readonly value: string | undefined }>;

interface Shape {
  readonly nodes?: string[];
  readonly length?: number;
  /** By default, a value is the ID of its event. */
  readonly values?: string[];
}

export function replicaRuns(
  uses: Use[],
  { values, ...shape }: Shape = {},
): fc.Arbitrary<Script<object, Step>> {
  return runs<Step["detail"]>({
    ...shape,
    detail: fc.record({
      use: fc.constantFrom(...uses),
      value: values
        ? fc.constantFrom(...values)
        : inSwarm(fc.constant<string | undefined>(undefined), fc.constantFrom("x", "x", "x", "")),
    }),
    describe: ({ id, node, heard }, { use, value = id }) => {
      if (heard && use === "absorb") return `${node}.absorb(state after ${heard})`;
      return `${node}.put(${stringify(value)}, ${heard ? `context after ${heard}` : "{}"})`;
    },
  });
}

export function throughJson<T>(value: T): T {
  return JSON.parse(JSON.stringify(value)) as T;
}

/** Each step answers with the values at its replica. */
export function replicas({ Replica }: Pick<typeof Stub, "Replica">): (step: Step) => string[] {
  const replicaOf = nodesOf((node) => new Replica(node));
  const after = new Map<string | undefined, { context: Stub.VectorClock; state: unknown }>();
  return ({ id, node, heard, detail: { use, value = id } }) => {
    const replica = replicaOf(node);
    const earlier = after.get(heard);
    if (earlier && use === "absorb") replica.absorb(throughJson(earlier.state));
    else replica.put(value, throughJson(earlier?.context ?? {}));
    const { values, context } = replica.get();
    after.set(id, throughJson({ context, state: replica.state() }));
    return values.toSorted();
  };
}

type Update = "puts blindly" | "gets, then puts";

/** Not `scripts`, because `crdtLaws` takes steps in a form of its own. */
export const crdtSteps: fc.Arbitrary<CrdtStep<Update>[]> = fc.array(
  fc.oneof(
    fc.record({
      replica: fc.nat(2),
      update: fc.constantFrom<Update>("puts blindly", "gets, then puts"),
    }),
    fc.record({ replica: fc.nat(2), mergeFrom: fc.nat(2) }),
  ),
  { minLength: 1, maxLength: 10, size: "max" },
);

/** A replica as `crdtLaws` sees it. The second value written at replica a is "a2". */
export function asCrdt({
  Replica,
}: Pick<typeof Stub, "Replica">): Crdt<
  { node: string; puts: number; replica: Stub.Replica },
  Update
> {
  return {
    create: (node) => ({ node, puts: 0, replica: new Replica(node) }),
    update: ({ node, puts, replica }, update) => {
      const context = update === "puts blindly" ? {} : throughJson(replica.get().context);
      replica.put(`${node}${puts + 1}`, context);
      return { node, puts: puts + 1, replica };
    },
    merge: (own, other) => {
      own.replica.absorb(throughJson(other.replica.state()));
      return own;
    },
    value: ({ replica }) => replica.get().values.toSorted(),
    equals: (a, b) => JSON.stringify(a) === JSON.stringify(b),
  };
}

interface Knowledge {
  readonly heard: ReadonlySet<string>;
  /** For each replaced write, one that replaced it. */
  readonly replacedBy: ReadonlyMap<string, string>;
}

export function siblingReferee(): (step: Step, answer: string[]) => void {
  const nothing: Knowledge = { heard: new Set(), replacedBy: new Map() };
  const atNode = new Map<string, Knowledge>();
  const after = new Map<string | undefined, Knowledge>();
  const valueOf = new Map<string, string>();
  return ({ id, node, heard: from, detail: { use, value = id } }, answer) => {
    const [own, other] = [atNode.get(node) ?? nothing, after.get(from) ?? nothing];
    const heard = new Set([...own.heard, ...other.heard]);
    const replacedBy = new Map([...other.replacedBy, ...own.replacedBy]);
    if (!from || use === "put") {
      for (const write of other.heard) if (!replacedBy.has(write)) replacedBy.set(write, id);
      heard.add(id);
      valueOf.set(id, value);
    }
    atNode.set(node, { heard, replacedBy });
    after.set(id, { heard, replacedBy });
    const live = [...heard].filter((it) => !replacedBy.has(it)).map((it) => valueOf.get(it)!);
    if (JSON.stringify(answer) === JSON.stringify(live.toSorted())) return;
    const writes = [...heard].map((it) =>
      replacedBy.has(it) ? `${it} (replaced by ${replacedBy.get(it)})` : it,
    );
    equal(answer, live.toSorted(), `${node} has heard of the writes ${writes.join(", ")}`);
  };
}
