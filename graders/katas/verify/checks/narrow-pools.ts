import { readFileSync } from "node:fs";
import type { EvidenceCheck } from "../evidence.ts";
import { byPlace } from "../survey-inputs.ts";

const MIN_NUMBERS = 5;
const MIN_STRINGS = 4;

/** Where the stub takes any number or any string, the spec tries more than a few constants. */
export const narrowPools: EvidenceCheck = {
  id: "narrow-pools",
  find({ kata, surveys }) {
    const stub = readFileSync(kata.paths.stub, "utf8").replaceAll(/\/\*[^]*?\*\//g, "");
    const places = byPlace(surveys.map(({ values }) => values));
    // Merge the values of each field or parameter name into one pool, wherever that name occurs.
    const pools = byPlace(
      [...places].map(([place, values]) => {
        const name = openNameAt(stub, place);
        return name === undefined ? {} : { [name]: values };
      }),
    );
    return [...pools]
      .filter(([, values]) => isNarrow(values, stub))
      .map(([name, values]) => ({
        check: "narrow-pools",
        file: kata.paths.spec,
        line: 1,
        about: name,
        message: `outside of polish, ${name} is only ever ${values.map((it) => JSON.stringify(it)).join(", ")}`,
        fix: "Draw it with arg.integer, arg.key, arg.wide or awkward. If the task allows no more, waive this.",
      }));
  },
};

function isNarrow(values: readonly (string | number)[], stub: string): boolean {
  if (values.every((value) => typeof value === "number")) return values.length < MIN_NUMBERS;
  return values.length < MIN_STRINGS && !values.every((value) => stub.includes(`"${value}"`));
}

/** The name of the field or parameter at a place, if the stub gives it the type `number` or `string`. */
function openNameAt(stub: string, place: string): string | undefined {
  const name = /\.(\w+)(?:\[\])*$/.exec(place)?.[1] ?? parameterAt(stub, place);
  if (name === undefined) return undefined;
  return new RegExp(String.raw`\b${name}\??: (readonly )?(number|string)\b`).test(stub)
    ? name
    : undefined;
}

function parameterAt(stub: string, place: string): string | undefined {
  const [, isNew, callee, position] = /^(new )?(\w+)\(#(\d+)\)(?:\[\])*$/.exec(place) ?? [];
  if (callee === undefined) return undefined;
  const start = isNew === undefined ? callee : String.raw`class ${callee}\b[^]*?constructor`;
  const list = new RegExp(String.raw`\b${start}(?:<[^>]*>)?\(([^()]*)`).exec(stub)?.[1] ?? "";
  const parameters = list.replaceAll(/<[^>]*>|\{[^}]*\}|\[[^\]]*\]/g, "").split(",");
  return /\w+/.exec(parameters[Number(position) - 1] ?? "")?.[0];
}
