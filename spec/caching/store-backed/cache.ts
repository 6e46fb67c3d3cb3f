/** What the caches in front of a store have in common, and what that store holds at first. */

export interface Store {
  read(key: string): Promise<unknown>;
  write(key: string, value: unknown): Promise<void>;
}

export interface Setup {
  readonly capacity: number;
}

export interface Cache {
  readonly size: number;
  get(key: string): Promise<unknown>;
  set(key: string, value: unknown): Promise<void>;
  peek(key: string): unknown;
}

export type CacheClass<C extends Cache = Cache> = new (options: Setup & { store: Store }) => C;

const ODD_VALUES = new Map<string, unknown>([
  ["c", undefined],
  ["d", null],
  ["e", 0],
]);

export function initialValueOf(key: string): unknown {
  return ODD_VALUES.has(key) ? ODD_VALUES.get(key) : `old ${key}`;
}
