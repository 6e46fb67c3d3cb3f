/** A model's backends in the order that breaks ties: never chosen first, then chosen longest ago. */
export class WaitingLine<Backend extends { readonly id: string }> {
  readonly #neverChosen = new Map<string, Backend>();
  readonly #chosen = new Map<string, Backend>();

  get all(): Backend[] {
    return [...this.#neverChosen.values(), ...this.#chosen.values()];
  }

  find(id: string): Backend | undefined {
    return this.#neverChosen.get(id) ?? this.#chosen.get(id);
  }

  add(backend: Backend): boolean {
    if (this.find(backend.id) !== undefined) return false;
    this.#neverChosen.set(backend.id, backend);
    return true;
  }

  remove(id: string): boolean {
    return this.#neverChosen.delete(id) || this.#chosen.delete(id);
  }

  /** Sends a backend to the end of the line. */
  choose(backend: Backend): void {
    this.remove(backend.id);
    this.#chosen.set(backend.id, backend);
  }

  /** Chooses the first backend with the least load. */
  chooseLeast(loadOf: (backend: Backend) => number): Backend | undefined {
    const { all } = this;
    const loads = all.map(loadOf);
    const least = all[loads.indexOf(Math.min(...loads))];
    if (least !== undefined) this.choose(least);
    return least;
  }
}
