import { awkward, drainMicrotasks, equal, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/apis/graphql-executor/stub.ts";

export function listCases({ execute }: Pick<typeof Stub, "execute">): WorkedCases {
  return {
    "1,100 items start a field together, and all reject with one Error object": async () => {
      const rejections: ((error: Error) => void)[] = [];
      const resolve = (): Promise<never> =>
        new Promise((_, reject) => {
          rejections.push(reject);
        });
      const result = execute(
        {
          query: "Query",
          types: {
            Query: { fields: { all: { type: "[Item]" } } },
            Item: { fields: { a: { type: "Int", resolve } } },
          },
        },
        {
          kind: "query",
          selections: [
            {
              kind: "field",
              name: "all",
              selections: [
                {
                  kind: "fragment",
                  on: "Item",
                  include: true,
                  selections: [{ kind: "field", name: "a" }],
                },
              ],
            },
          ],
        },
        { all: Array.from({ length: awkward.PAST_CAPS.items }, () => ({})) },
      );
      await drainMicrotasks();
      equal(rejections.length, awkward.PAST_CAPS.items, "the fields that have started");
      const error = new Error("down");
      for (const reject of rejections) reject(error);
      equal((await result).errors?.length, awkward.PAST_CAPS.items, "the number of errors");
    },
  };
}

export function valueCases({ execute }: Pick<typeof Stub, "execute">): WorkedCases {
  return {
    "any value passes as a leaf, and only an array as a list": async () => {
      for (const value of ["", "ab", false, [1], [], { length: 0 }]) {
        const { data } = await execute(
          {
            query: "Query",
            types: { Query: { fields: { leaf: { type: "JSON!" }, list: { type: "[JSON]" } } } },
          },
          {
            kind: "query",
            selections: [
              {
                kind: "fragment",
                on: "Query",
                selections: [
                  { kind: "field", name: "leaf" },
                  { kind: "field", name: "list" },
                ],
              },
              { kind: "fragment", on: "query", selections: [{ kind: "field", name: "unknown" }] },
            ],
          },
          { leaf: value, list: value },
        );
        equal({ ...data }, { leaf: value, list: Array.isArray(value) ? value : null }, "the data");
      }
    },
  };
}
