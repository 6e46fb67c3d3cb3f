import { purposeOf } from "../../text/field-purpose.ts";
import { nameWords } from "../../text/names.ts";
import { numberLines } from "../../text/numbered-line.ts";
import type { Remark } from "../../text/remark.ts";
import { API_NOTE } from "./api-note.ts";
import { continuesOperation } from "./continues-operation.ts";
import { declaredTypes, readOperations } from "./parse-operations.ts";
import { type Field, pathFields, readFields, type Types, withoutRepeats } from "./read-fields.ts";
import { readSharedFields, sharedWith } from "./shared-fields.ts";
import { sketchOpenApi } from "./sketch-open-api.ts";
import { splitSides } from "./split-sides.ts";
import type { WrittenOperation } from "./written-operation.ts";

/** A written operation, with what goes in and what comes out. */
export interface Signature extends WrittenOperation {
  readonly takes: readonly Field[];
  readonly returns: readonly Field[];
  /** The HTTP statuses that it states for success. */
  readonly successes: readonly string[];
  /** Whether it returns an address to which the client uploads a file by itself. */
  readonly givesUploadUrl: boolean;
}

/** A number that counts or measures something, as in `200 tweets` or `300 ms`, is no status. */
const STATUS =
  /(?<![\w.=-]|: ?)(?:101|20[0-7]|30[1-8]|[45]\d\d)(?![\w.-]| (?!OK)(?:[a-z]+s|[KMG]B)\b)/g;
const SIGNED_URL = /\bpre-?signed|(?:signed|upload|put)[ _-]?(?:ur[li]|link)/i;
const LIST = /\[|\barray\b/i;
/** From an error's status up to the next status of success, or to the end of the line. `{amount: 499}` has none. */
const ERROR_CASE =
  /(?!^)(?:\b(?<!\{[^{}]{0,500}: ?"?)[45]\d\d\b|\berrors\b)(?:(?!\b[23]\d\d\b|\belse\b).)*/g;

/** The operations of an API, without the lines that hold answers or are about many operations. */
export function readSignatures(
  text: string,
  firstLine: number,
): { readonly signatures: Signature[]; readonly remarks: readonly Remark[] } {
  const lines = numberLines(text, firstLine);
  const shared = readSharedFields(lines.filter((it) => !API_NOTE.test(it.text)));
  const own = lines
    .map((it) =>
      API_NOTE.test(it.text) || shared.some(({ line }) => line === it.line) ? "" : it.text,
    )
    .join("\n");
  const { operations, remarks } = readOperations(own, firstLine, sketchOpenApi, continuesOperation);
  const types = declaredTypes(own);
  // The messages on a socket are about whatever its address names.
  const ofSockets = operations
    .filter(({ form, all }) => form === "stream" || /\b101\b|socket|upgrade/i.test(all.text))
    .flatMap(({ text: first }) => pathFields(`WS ${/\S*\/\S*/.exec(first)?.[0] ?? ""}`));
  const signatures = operations.map((operation) => {
    const inherited = operation.form === "stream" ? ofSockets : [];
    return signatureOf(operation, types, [...inherited, ...sharedWith(shared, operation)]);
  });
  return { signatures, remarks };
}

function signatureOf(
  operation: WrittenOperation,
  types: Types,
  inherited: readonly Field[],
): Signature {
  const { request, response } = splitSides(operation);
  const statuses = response.replace(/\{[^{}]*\}/g, " ").match(STATUS) ?? [];
  // A header or a word on paging is often written last, after the response.
  const afterthoughts = readFields(response.replace(/\{[^]*\}|\[[^]*\]/g, ","), new Map()).filter(
    ({ name }) =>
      purposeOf(name) === "key" ||
      /^pag(?:inat|ed$)/i.test(name) ||
      (/^cursor/i.test(name) && /pagina|paged|-based/i.test(response)),
  );
  const inPath = operation.form === "http" ? pathFields(operation.name) : [];
  return {
    ...operation,
    takes: withoutRepeats([
      ...inPath,
      ...readFields(request, types),
      ...afterthoughts,
      ...bodyBelowResult(operation, types),
      ...inherited,
    ]),
    returns: [
      ...readFields(response.trim().replace(ERROR_CASE, " "), types),
      ...[...statuses, ...(LIST.test(response) ? ["list"] : [])].map((name): Field => ({
        name,
        names: [name],
        place: "mention",
      })),
    ],
    successes: successesIn(response, statuses),
    givesUploadUrl:
      SIGNED_URL.test(`${operation.name} ${response}`) &&
      (!operation.classes.includes("read") || nameWords(operation.all.text).includes("upload")),
  };
}

/** Below `POST /holds -> Hold`, braces without a label are more likely the request than the response. */
function bodyBelowResult({ form, method, rest, details }: WrittenOperation, types: Types): Field[] {
  const [, result = ""] = rest.split("->");
  const isNamedResult = /^ ?[A-Za-z][^{]*$/.test(result);
  if (form !== "http" || method === "GET" || !isNamedResult || details[0]?.startsWith("{") !== true)
    return [];
  return readFields(details.join("\n"), types).map((it) => ({ ...it, place: "mention" }));
}

/** An error's status counts as the success if the response begins with it, gives it a result, and states no other. */
function successesIn(response: string, statuses: readonly string[]): string[] {
  const successes = statuses.filter((status) => status < "400" && status !== "304");
  const first = /^\s*\(?([45]\d\d) ?\{(?!\W*(?:err|reason|message|code|retry))/.exec(response)?.[1];
  return successes.length > 0 || first === undefined ? successes : [first];
}
