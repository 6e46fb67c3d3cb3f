/** A naive table: a list of routes, all of which it checks for every call. It trusts its input. */

function binary(numbers: string[], radix: number, width: number): string {
  return numbers.map((it) => parseInt(it, radix).toString(2).padStart(width, "0")).join("");
}

function groupBits(group: string): string {
  if (group.includes(".")) return binary(group.split("."), 10, 8);
  return group === "" ? "" : binary([group], 16, 16);
}

/** The family, and then the bits that count. */
function bitsOf(text: string): string {
  const [address = "", length = 128] = text.split("/");
  const [head = "", tail = ""] = address
    .split("::")
    .map((it) => it.split(":").map(groupBits).join(""));
  const width = address.includes(":") ? 128 : 32;
  return `${width}:${(head.padEnd(width - tail.length, "0") + tail).slice(0, Number(length))}`;
}

export class NaiveTable {
  readonly #routes = new Map<string, string>();

  get size(): number {
    return this.#routes.size;
  }

  add(prefix: string, nextHop: string): boolean {
    const isNew = !this.remove(prefix);
    this.#routes.set(bitsOf(prefix), nextHop);
    return isNew;
  }

  remove(prefix: string): boolean {
    return this.#routes.delete(bitsOf(prefix));
  }

  lookup(address: string): string | undefined {
    return this.trace(address)[0];
  }

  trace(address: string): string[] {
    const bits = bitsOf(address);
    return [...this.#routes]
      .filter(([prefix]) => bits.startsWith(prefix))
      .sort(([a], [b]) => b.length - a.length)
      .map(([, nextHop]) => nextHop);
  }
}
