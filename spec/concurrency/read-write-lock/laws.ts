/** What must be true of the clients whenever the lock has come to rest, told as who waits for whom. */
import { fail } from "kata/harness";
import type { Referee } from "kata/harness/async";

export interface Client {
  readonly name: string;
  readonly arrival: number;
  holds?: "read" | "write" | undefined;
  wants?: "read" | "write" | "upgrade" | undefined;
  /** The upgrade that has been waiting since before this client arrived. */
  behind: Client | undefined;
}
export interface Clients {
  readonly clients: readonly Client[];
  /** The errors that rule 4 allows. */
  readonly refusals: ReadonlySet<unknown>;
  readonly [step: string]: unknown;
}
/** Gets those that hold the lock or wait for it, oldest first. */
export type Law = (clients: readonly Client[]) => void;

export const obeys =
  (...laws: Law[]): Referee<object, Clients> =>
  () =>
  ({ subject, settled }) => {
    for (const { name, state, outcome, status } of settled) {
      if (state === "rejected" && !subject.refusals.has(outcome))
        fail(name, "no error, except an UpgradeConflictError for a second upgrade", status);
    }
    for (const law of laws) law(subject.clients);
  };

function blockersOf(waiter: Client, clients: readonly Client[]): Client[] {
  return clients.filter((other) => {
    if (other === waiter) return false;
    if (waiter.wants === "upgrade") return other.holds;
    if (other.holds === "write" || other.wants === "upgrade") return true;
    if (other.holds) return waiter.wants === "write";
    return other.arrival < waiter.arrival && (other.wants === "write" || waiter.wants === "write");
  });
}

export function formatWait(waiter: Client, clients: readonly Client[]): string {
  const names = blockersOf(waiter, clients).map(({ name }) => name);
  const more = names.length > 4 ? ` and ${names.length - 4} more` : "";
  return `${waiter.name} waits for ${names.slice(0, 4).join(", ") || "nobody"}${more}`;
}

export const exclusion: Law = (clients) => {
  const writer = clients.find(({ holds }) => holds === "write");
  const other = clients.find((it) => it.holds && it !== writer);
  if (writer && other)
    fail(
      "who holds the lock",
      "a writer is alone",
      `${writer.name} writes while ${other.name} holds a ${other.holds} lock`,
    );
};

export const noOvertaking: Law = (clients) => {
  const waiter = clients.find((it) => !it.holds);
  const later = waiter && clients.find((it) => it.holds && it.arrival > waiter.arrival);
  if (waiter && later)
    fail(
      `who goes first, ${waiter.name} or ${later.name}`,
      `${later.name} waits for ${waiter.name}, who asked earlier`,
      `${waiter.name} waits for ${later.name}, and starves if more keep coming`,
    );
};

export const progress: Law = (clients) => {
  const next = clients.find((it) => it.wants === "upgrade") ?? clients.find((it) => it.wants);
  if (!next || blockersOf(next, clients).length > 0) return;
  const behind = clients.find((it) => it.wants && blockersOf(it, clients).includes(next));
  fail(
    `${next.name}, who wants to ${next.wants}`,
    "gets the lock, since no holder is in its way",
    `still waits${behind ? `, and ${formatWait(behind, clients)}: nobody can go on` : ""}`,
  );
};

export const upgradeFirst: Law = (clients) => {
  const late = clients.find((it) => it.holds && it.behind);
  if (late)
    fail(
      `${late.name}, during the upgrade of ${late.behind!.name}`,
      `waits for ${late.behind!.name}`,
      "gets the lock",
    );
};

export const noDeadlock: Law = (clients) => {
  const both = clients.filter(({ wants }) => wants === "upgrade");
  if (both.length > 1)
    fail(
      "the second upgrade",
      "rejects with UpgradeConflictError",
      `a deadlock: ${both.map((it) => formatWait(it, both)).join(", and ")}`,
    );
};
