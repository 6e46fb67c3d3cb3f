import type { Blob, Blobs } from "../../../kit/infra.ts";
import type { Instance } from "../instance.ts";
import { Node } from "../network.ts";
import type { Wiring } from "./wiring.ts";

const CALLS_PER_SECOND = 100;
const LATENCY_MS = 100;

/** An object store: durable, slow, and good for few calls. */
export class SimulatedBlobs {
  readonly node: Node;
  readonly #blobs: Map<string, Blob>;
  readonly #wiring: Wiring;

  constructor(wiring: Wiring, original?: SimulatedBlobs) {
    this.node = new Node(
      "blobs",
      "blobs",
      CALLS_PER_SECOND * wiring.runtime.model.size,
      LATENCY_MS,
    );
    this.#wiring = wiring;
    this.#blobs = new Map(original && original.#blobs);
  }

  clientOf(instance: Instance): Blobs {
    const { network } = this.#wiring;
    const { node } = this;
    return {
      put: (key, blob) => {
        const effect = (): void => void this.#blobs.set(key, blob);
        return network.send(instance, {
          node,
          name: "blobs.put",
          key,
          units: 1,
          sentBytes: 0,
          effect,
        });
      },
      get: (key) => {
        const effect = (): Blob | undefined => this.#blobs.get(key);
        return network.send(instance, { node, name: "blobs.get", key, units: 1, effect });
      },
    };
  }
}
