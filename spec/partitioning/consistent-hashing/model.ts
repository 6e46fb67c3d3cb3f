/** The rules without a ring: each query sorts the nodes by their clockwise distance, then by name. */
import { FULL, hash } from "./readable-hash.ts";

export interface Setup {
  readonly space?: number;
  readonly vnodes: number;
}

export class ModelRing {
  readonly #setup: Required<Setup>;
  readonly #positions = new Map<string, number[]>();

  constructor(setup: Setup) {
    this.#setup = { space: FULL, ...setup };
  }

  add(node: string, vnodes: number = this.#setup.vnodes): boolean {
    if (this.#positions.has(node)) return false;
    const labels = Array.from({ length: vnodes }, (_, i) => (i === 0 ? node : `${node}#${i}`));
    this.#positions.set(
      node,
      labels.map((label) => hash(label) % this.#setup.space),
    );
    return true;
  }

  remove(node: string): boolean {
    return this.#positions.delete(node);
  }

  nodes(): string[] {
    return [...this.#positions.keys()].sort();
  }

  /** A position owns the points after the one before it. */
  share(node: string): number {
    const { space } = this.#setup;
    const all = [...this.#positions.values()].flat();
    const points = [...new Set(this.#positions.get(node))]
      .filter((at) => this.owner(`k@${at}`) === node)
      .map((at) => Math.min(...all.map((other) => (at - other + space) % space || space)));
    return points.reduce((sum, count) => sum + count, 0) / space;
  }

  owner(key: string): string | undefined {
    return this.owners(key, 1)[0];
  }

  owners(key: string, count: number): string[] {
    const { space } = this.#setup;
    const from = hash(key) % space;
    return [...this.#positions]
      .map(([node, positions]) => ({
        node,
        distance: Math.min(...positions.map((at) => (at - from + space) % space)),
      }))
      .sort((a, b) => a.distance - b.distance || (a.node < b.node ? -1 : 1))
      .slice(0, count)
      .map(({ node }) => node);
  }
}
