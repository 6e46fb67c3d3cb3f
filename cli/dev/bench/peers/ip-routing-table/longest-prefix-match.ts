import LongestPrefixMatch from "longest-prefix-match";

export const note =
  "looks up prefixes as well as addresses, and keeps every value added to a prefix";

export class RoutingTable {
  readonly #table = new LongestPrefixMatch();

  add(prefix: string, nextHop: string): void {
    this.#table.addPrefix(prefix, { nextHop });
  }

  lookup(address: string): string | undefined {
    return this.#table.getMatch(`${address}/${address.includes(":") ? 128 : 32}`)[0]?.nextHop;
  }
}
