import { show } from "../../kit/sim/show.ts";

/**
 * What a JSON value must look like: `String`, `Number` or `Boolean` for any such value, a literal for
 * itself, `[shape]` for a list, an object for its required fields, or `oneOf(…)`.
 */
export type Shape =
  | StringConstructor
  | NumberConstructor
  | BooleanConstructor
  | string
  | boolean
  | null
  | [Shape]
  | Set<Shape>
  | { readonly [field: string]: Shape };

/** A shape that fits whatever one of these fits. */
export function oneOf(...shapes: Shape[]): Shape {
  return new Set(shapes);
}

/** Says which field of a value does not fit, if any. Extra fields always fit. */
export function misfit(value: unknown, shape: Shape, path = ""): string | undefined {
  if (shape instanceof Set) return misfitOfAll(value, [...shape], path);
  if (Array.isArray(shape) && Array.isArray(value)) {
    const at = value.findIndex((item) => misfit(item, shape[0]) !== undefined);
    return at < 0 ? undefined : misfit(value[at], shape[0], `${path}[${at}]`);
  }
  if (isRecord(shape) && isRecord(value)) {
    for (const field in shape) {
      const why = misfit(value[field], shape[field]!, path === "" ? field : `${path}.${field}`);
      if (why !== undefined) return why;
    }
    return undefined;
  }
  const fits = typeof shape === "function" ? typeof value === typeof shape() : value === shape;
  return fits ? undefined : sentence(value, [shape], path);
}

function misfitOfAll(value: unknown, shapes: Shape[], path: string): string | undefined {
  if (shapes.some((shape) => misfit(value, shape) === undefined)) return undefined;
  // An object was probably meant to have the shape with which it shares a field.
  const meant = shapes.find(
    (shape) => isRecord(shape) && isRecord(value) && Object.keys(shape).some((it) => it in value),
  );
  return meant === undefined ? sentence(value, shapes, path) : misfit(value, meant, path);
}

function sentence(value: unknown, shapes: Shape[], path: string): string {
  const wanted = shapes.map(describe).join(" or ");
  if (path === "") return `it must be ${wanted}`;
  if (value === undefined) return `"${path}" is missing, and must be ${wanted}`;
  return `"${path}" must be ${wanted}, not ${typeof value === "boolean" ? value : show(value)}`;
}

function describe(shape: Shape): string {
  if (typeof shape === "function") return `a ${typeof shape()}`;
  if (Array.isArray(shape)) return "an array";
  return isRecord(shape) ? `{ ${Object.keys(shape).join(", ")} }` : JSON.stringify(shape);
}

export function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
