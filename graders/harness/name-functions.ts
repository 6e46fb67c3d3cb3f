import fc from "fast-check";

/**
 * A copy of a value for printing, in which each function prints as `[function hash]`. A field's
 * function has the field's name, which is the name that the candidate knows from the stub.
 */
export function nameFunctions(value: unknown): unknown {
  const copies = new Map<unknown, unknown>();

  function visit(item: unknown, field?: string): unknown {
    if (fc.hasToStringMethod(item)) return item;
    if (typeof item === "function") return placeholder(field ?? item.name);
    if (typeof item !== "object" || item === null) return item;
    if (copies.has(item)) return copies.get(item);
    if (item instanceof Map) {
      const copy = remember(item, new Map());
      for (const [key, member] of item) copy.set(visit(key), visit(member));
      return copy;
    }
    if (item instanceof Set) {
      const copy = remember(item, new Set());
      for (const member of item) copy.add(visit(member));
      return copy;
    }
    const isList = Array.isArray(item);
    if (!isList && !printsFields(item)) return item;
    const copy = remember(item, isList ? item.slice() : (Object.create(null) as object));
    for (const [key, member] of Object.entries(item)) {
      Reflect.set(copy, key, visit(member, isList ? undefined : key));
    }
    return copy;
  }

  function remember<Copy>(original: object, copy: Copy): Copy {
    copies.set(original, copy);
    return copy;
  }

  return visit(value);
}

function placeholder(name: string): object {
  return { [fc.toStringMethod]: () => (name === "" ? "[function]" : `[function ${name}]`) };
}

/** False for bytes, dates, errors and anything else that has a text of its own. */
function printsFields(object: object): boolean {
  const { toString } = Object.prototype;
  const ownText: unknown = Reflect.get(object, "toString");
  const hasOwnText = typeof ownText === "function" && ownText !== toString;
  return !hasOwnText && toString.call(object) === "[object Object]";
}
