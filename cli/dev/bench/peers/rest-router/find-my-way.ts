import createRouter from "find-my-way";
import type * as Stub from "../../../../../katas/apis/rest-router/stub.ts";

export const note = "returns null for 400, 404 and 405 alike";

export class Router<H> {
  readonly #router = createRouter();

  add(method: Stub.Method, pattern: string, handler: H): void {
    this.#router.on(method, pattern.replace(/\*\w+$/, "*"), () => {}, handler);
  }

  match(method: Stub.Method, path: string): unknown {
    return this.#router.find(method, path);
  }
}
