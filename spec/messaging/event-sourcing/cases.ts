/** Worked cases for `event-sourcing`: sizes and values that its generators do not reach. */
import { equal, stringify, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/messaging/event-sourcing/stub.ts";

type Rules = Stub.Aggregate<unknown, unknown, unknown>;

/** By default, a command is its event, and the state is the latest event. */
function open(
  it: Pick<typeof Stub, "EventStore" | "Repository">,
  rules: Partial<Rules>,
  every = 2,
): {
  store: Stub.EventStore<unknown>;
  repository: Stub.Repository<unknown, unknown, unknown>;
  saves: Stub.Snapshot<unknown>[];
} {
  const store = new it.EventStore<unknown>();
  const saves: Stub.Snapshot<unknown>[] = [];
  const repository = new it.Repository<unknown, unknown, unknown>({
    store,
    aggregate: {
      schema: 1,
      initial: () => "new",
      apply: (_, event) => event,
      decide: (_, command) => [command],
      ...rules,
    },
    snapshots: {
      load: () => structuredClone(saves.at(-1)),
      save: (_, snapshot) => void saves.push(structuredClone(snapshot)),
    },
    every,
    maxAttempts: 1_100,
  });
  return { store, repository, saves };
}

export function listCases({ EventStore }: Pick<typeof Stub, "EventStore">): WorkedCases {
  return {
    "the events are themselves lists": () => {
      const store = new EventStore();
      equal(store.append("a", [["add", 1], [], [[2], 3]], 0), 3, "the version after three events");
      equal(store.read("a", 1), [[], [[2], 3]], "the last two");
    },
  };
}

export function snapshotCases({
  EventStore,
  Repository,
}: Pick<typeof Stub, "EventStore" | "Repository">): WorkedCases {
  return {
    "five commands with every: 2, where apply gives a state that is falsy or not JSON": () => {
      for (const schema of [1, 0]) {
        for (const state of [0, "", false, null, { min: Infinity }]) {
          const { repository, saves } = open(
            { EventStore, Repository },
            { schema, apply: () => state },
          );
          for (const version of [1, 2, 3, 4, 5]) {
            repository.execute("a", 1);
            equal(repository.load("a"), { state, version }, "load");
          }
          equal(
            saves.map((it) => it.version),
            [2, 4],
            `the versions saved, for ${stringify(state)} and schema ${schema}`,
          );
        }
      }
    },
    "12,000 events come before 100 commands, with every: 49": () => {
      const { store, repository, saves } = open({ EventStore, Repository }, {}, 49);
      for (const i of upTo(12_000)) store.append("a", [i], i);
      for (const i of upTo(100)) repository.execute("a", i);
      equal(
        saves.map((it) => it.version),
        [12_001, 12_050, 12_099],
        "the versions saved",
      );
    },
  };
}

export function conflictCases({
  EventStore,
  Repository,
}: Pick<typeof Stub, "EventStore" | "Repository">): WorkedCases {
  return {
    "decide throws the ConcurrencyError of another store": () => {
      let decisions = 0;
      const { repository } = open(
        { EventStore, Repository },
        { decide: () => [new EventStore().append("b", [1], (decisions += 1))] },
      );
      try {
        repository.execute("a", 1);
      } catch {
        // Other properties judge the error.
      }
      equal(decisions, 1, "calls of decide");
    },
    "another writer wins 110 races in a row, with maxAttempts 1,100": () => {
      let races = 0;
      const decide = (): number[] => {
        if (races < 110) races = store.append("a", [0], races);
        return [1];
      };
      const { store, repository } = open({ EventStore, Repository }, { decide });
      equal(repository.execute("a", 1), 111, "the new version");
    },
  };
}
