/** The naive client that a `KeyClient` is compared with. It counts through all ranges that ever arrived. */
import type * as Stub from "../../../katas/case-studies/key-generation-service/stub.ts";

export class NaiveClient {
  readonly #options: Stub.KeyClientOptions;
  readonly #ranges: Stub.KeyRange[] = [];
  readonly #waiting: { resolve: (key: string) => void; reject: (error: unknown) => void }[] = [];
  #issued = 0;
  #isFetching = false;

  constructor(options: Stub.KeyClientOptions) {
    this.#options = options;
  }

  get buffered(): number {
    return this.#ranges.reduce((sum, { count }) => sum + count, 0) - this.#issued;
  }

  next(): Promise<string> {
    return new Promise((resolve, reject) => {
      this.#waiting.push({ resolve, reject });
      void this.#serve();
    });
  }

  async #serve(): Promise<void> {
    const { service, batchSize, lowWater, format } = this.#options;
    for (const { resolve } of this.#waiting.splice(0, this.buffered)) {
      let offset = this.#issued++;
      const range = this.#ranges.find(({ count }) => (offset -= count) < 0)!;
      resolve(format(range.first + BigInt(range.count + offset)));
    }
    if (this.#isFetching || this.buffered > lowWater) return;
    this.#isFetching = true;
    try {
      this.#ranges.push(await service.allocate(batchSize));
      this.#isFetching = false;
      void this.#serve();
    } catch (error) {
      this.#isFetching = false;
      for (const { reject } of this.#waiting.splice(0)) reject(error);
    }
  }
}
