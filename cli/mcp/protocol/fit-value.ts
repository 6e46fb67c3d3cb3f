import { matchName } from "../match-name.ts";

/** The part of JSON Schema that says what form a value has. */
export interface Shape {
  readonly type?: string;
  readonly enum?: readonly string[];
  readonly items?: Shape;
  readonly properties?: Readonly<Record<string, Shape>>;
  readonly required?: readonly string[];
}

/**
 * Converts a value that can mean only one thing into the form that the schema asks for, such as "45"
 * into 45. Anything else stays as it is, for validation to refuse.
 */
export function fitValue(value: unknown, shape: Shape): unknown {
  if (shape.type === "string") {
    if (typeof value === "number") return String(value);
    return typeof value === "string" ? matchName(value, shape.enum ?? []) : value;
  }
  const isWord = shape.type === "boolean" && typeof value === "string";
  const parsed = fromJsonText(isWord ? value.toLowerCase() : value);
  if (shape.type === "array") return fitList(parsed, shape.items ?? {});
  return shape.type === "object" && isRecord(parsed) ? fitFields(parsed, shape) : parsed;
}

/** What a text says in JSON. Any other value stays as it is. */
export function fromJsonText(value: unknown): unknown {
  try {
    return typeof value === "string" ? JSON.parse(value) : value;
  } catch {
    return value;
  }
}

export function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function fitList(value: unknown, item: Shape): unknown {
  if (Array.isArray(value)) return value.map((it) => fitValue(it, item));
  // Broken JSON and several lines are not one item.
  const isItem = typeof value === "string" ? /^ *[^[\s].*$/.test(value) : isRecord(value);
  return isItem ? [fitValue(value, item)] : value;
}

function fitFields(fields: object, { properties = {}, required = [] }: Shape): object {
  const fitted = new Map<string, unknown>();
  for (const [key, value] of Object.entries(fields)) {
    const meant = matchName(key, Object.keys(properties));
    // Of two spellings, neither may overwrite the other.
    const name = meant in fields || fitted.has(meant) ? key : meant;
    if (required.includes(name) || !isLeftOut(value))
      fitted.set(name, fitValue(value, properties[name] ?? {}));
  }
  return Object.fromEntries(fitted);
}

/** A model that has to fill in every field sends one of these. */
function isLeftOut(value: unknown): boolean {
  const fields = isRecord(value) ? Object.values(value) : [];
  if (fields.length > 0) return fields.every((it) => it === null);
  return value === null || value === "" || value === "null";
}
