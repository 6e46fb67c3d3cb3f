import type { z } from "zod";

/** One kind of object in a definition, with the help that an editor and the reference show for it. */
export interface DescribedPart {
  readonly title: string;
  readonly schema: z.ZodObject;
  /** The description of each key, as Markdown without links, in the order of the reference. */
  readonly keys: Readonly<Record<string, string>>;
}

type KeyOf<Schema extends z.ZodObject> = keyof Schema["shape"] & string;

/** Pairs a schema with its help texts. The types require exactly one description for each key. */
export function part<Schema extends z.ZodObject>(
  title: string,
  schema: Schema,
  keys: Record<KeyOf<Schema>, string>,
): DescribedPart {
  return { title, schema, keys };
}

export const SOURCE =
  "Where this comes from, if not from the definition's `source`: `kata` if it is your own, or `seed` or `course` if it is from one of `sources`.";
