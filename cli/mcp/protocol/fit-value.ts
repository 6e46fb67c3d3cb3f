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
 * Coerces an unambiguous value to the form that the schema asks for, such as "45" to 45. Other values are left
 * unchanged, for validation to reject.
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

/** Parses a string as JSON. Returns other values, and invalid JSON, unchanged. */
function fromJsonText(value: unknown): unknown {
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
  // Wraps a lone item in a list, unless it looks like a broken JSON array or has several lines.
  const isItem = typeof value === "string" ? /^ *[^[\s].*$/.test(value) : isRecord(value);
  return isItem ? [fitValue(value, item)] : value;
}

function fitFields(fields: object, { properties = {}, required = [] }: Shape): object {
  const fitted = new Map<string, unknown>();
  for (const [key, value] of Object.entries(fields)) {
    const meant = matchName(key, Object.keys(properties));
    // Keeps the key as sent if the correct spelling is also present, so that neither value overwrites the other.
    const name = meant in fields || fitted.has(meant) ? key : meant;
    if (required.includes(name) || !isLeftOut(value))
      fitted.set(name, fitValue(value, properties[name] ?? {}));
  }
  return Object.fromEntries(fitted);
}

/** Whether a value is a placeholder for "absent", as sent by a model that must fill in every field. */
function isLeftOut(value: unknown): boolean {
  const fields = isRecord(value) ? Object.values(value) : [];
  if (fields.length > 0) return fields.every((it) => it === null);
  return value === null || value === "" || value === "null";
}
