/** Plays steps on a connector and its database, and judges each poll. */
import { equal, holds, stringify, within } from "kata/harness";
import type * as Stub from "../../../katas/databases/change-data-capture/stub.ts";
import { apply, Database } from "./database.ts";

export interface Setup {
  oldRows: number;
  batch: number;
  chunkSize: number;
}

/** Takes a check of one rule, to be made once the step has been recorded. */
export type Defer = (rule: number, check: () => void) => void;

const sorted = (rows: Map<string, string>) =>
  Object.fromEntries([...rows].toSorted(([a], [b]) => (a < b ? -1 : 1)));

export function openPipeline(
  { Connector }: typeof Stub,
  { oldRows, batch, chunkSize }: Setup,
  defer: Defer,
): object {
  const db = new Database(oldRows);
  /** The table as of the last change from the log that was returned. */
  const current = new Map(db.rows);
  let copy: Map<string, string> | undefined;
  let [lsn, isCopying] = [0, false];
  let calls: { name: string; args: unknown[] }[] = [];
  let records: Stub.LogRecord[] = [];
  let race: { key: string; after: string } | undefined;

  const watch =
    <Args extends unknown[], Result>(name: string, method: (...args: Args) => Result) =>
    (...args: Args): Result => {
      calls.push({ name, args });
      const result = method(...args);
      if (race?.after === name) db.put(race.key);
      return result;
    };
  const source: Stub.Source = {
    readLog: watch("readLog", (after: number, max: number) => {
      records = records.concat(db.readLog(after, max));
      return db.readLog(after, max);
    }),
    readChunk: watch("readChunk", (after: string | null, max: number) => db.readChunk(after, max)),
    writeWatermark: watch("writeWatermark", () => db.writeWatermark()),
  };
  const connector = new Connector({ source, batch, chunkSize });

  function judgeCalls(): void {
    const argsOf = (name: string) =>
      calls.filter((call) => call.name === name).map(({ args }) => args);
    const [reads, chunks, marks] = [
      argsOf("readLog"),
      argsOf("readChunk"),
      argsOf("writeWatermark"),
    ];
    const [from, mayCopy] = [lsn, isCopying];
    defer(2, () => {
      equal(reads, [[from, batch]], "the arguments of this poll's calls of readLog");
      if (!mayCopy)
        equal(chunks.length + marks.length, 0, "chunks and watermarks without a snapshot");
      within(chunks.length, 0, 1, "chunks in this poll");
      for (const [, max] of chunks) within(max as number, 1, chunkSize, "the size of the chunk");
    });
    lsn = records.at(-1)?.lsn ?? lsn;
  }

  function judgeChanges(changes: Stub.Change[]): void {
    const due = records.flatMap((record) => db.commits.get(record.lsn) ?? []);
    if (!isCopying) defer(1, () => equal(changes, due, "the changes of this poll"));
    let next = 0;
    for (const change of changes) {
      const { key, row } = change;
      if (copy) apply(copy, change);
      if (due[next]?.key === key && due[next]!.row === row) apply(current, due[next++]!);
      const version = current.get(key) ?? null;
      if (version !== row)
        defer(4, () =>
          equal(row, version, `the row of ${stringify(key)} at this point of the output`),
        );
    }
    if (next < due.length)
      defer(1, () => equal(changes, due, "the committed changes, apart from rows of a chunk"));
    for (const change of due.slice(next)) apply(current, change);
  }

  function poll(racing?: typeof race): Stub.Change[] | null {
    [calls, records, race] = [[], [], racing];
    const table = isCopying || copy ? new Map(db.rows) : undefined;
    const answer = connector.poll();
    const changes = (answer ?? []).map(({ key, row }) => ({ key, row }));
    judgeCalls();
    judgeChanges(changes);
    if (answer !== null) return changes;
    const read = records.length;
    defer(5, () => equal(read, 0, "records read by a poll that returns null"));
    const copied = copy && sorted(copy);
    if (copied && !racing)
      defer(3, () => equal(copied, sorted(table!), "the consumer's copy when poll returns null"));
    isCopying = false;
    return null;
  }

  return {
    put: (key: string, row?: string) => db.put(key, row),
    remove: (key: string) => db.put(key, null),
    write: (tx: string, key: string, row?: string | null) => db.write(tx, key, row),
    commit: (tx: string) => db.end(tx, "commit"),
    rollBack: (tx: string) => db.end(tx, "rollback"),
    foreignWatermark: () => void db.writeWatermark(),
    snapshot: () => {
      [copy, isCopying] = [new Map(), true];
      connector.snapshot();
    },
    poll: () => poll(),
    pollWithPut: (key: string, after: string) => poll({ key, after }),
    catchUp: () => {
      const limit = 20 + 10 * db.rows.size + db.readLog(lsn, Infinity).length;
      const all: Stub.Change[][] = [];
      for (let changes = poll(); changes && all.length < limit; changes = poll()) all.push(changes);
      for (const rule of [3, 5])
        defer(rule, () =>
          holds(
            all.length < limit,
            "polling a quiet source",
            "ends with null",
            `goes on after ${limit} polls`,
          ),
        );
      return all.flat();
    },
  };
}
