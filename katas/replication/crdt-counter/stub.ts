export type Json = null | boolean | number | string | Json[] | { [key: string]: Json };

export class PNCounter {
  /** No two live replicas have the same name. Tested with up to 300. */
  constructor(replica: string) {
    throw new Error("unimplemented: PNCounter.constructor");
  }

  /**
   * `by` is an integer, and may be 0 or negative. Across all replicas, the positive adds total less
   * than 2^53, and the negative adds total more than -(2^53).
   */
  add(by: number): void {
    throw new Error("unimplemented: PNCounter.add");
  }

  value(): number {
    throw new Error("unimplemented: PNCounter.value");
  }

  /** All that this replica knows, in a format of your choice. */
  state(): Json {
    throw new Error("unimplemented: PNCounter.state");
  }

  /** Takes what `state` returned at any replica, at any time. */
  merge(state: Json): void {
    throw new Error("unimplemented: PNCounter.merge");
  }
}
