/**
 * The message of each ID. The catalog (review/wording/catalog.ts) declares the members, because it
 * imports every file that reports a diagnostic, and so cannot be imported by them.
 */
export interface KnownMessages {}

export type RuleId = keyof KnownMessages;

export type ParamsOf<R extends RuleId> =
  Parameters<KnownMessages[R]> extends [infer Params] ? Params : undefined;

/** The messages that have no parameters. */
type PlainId = { [Each in RuleId]: ParamsOf<Each> extends undefined ? Each : never }[RuleId];

/**
 * A member of the union. It must be a plain object type: in a union of intersections, the compiler
 * cannot look a member up by its `rule`.
 */
type DiagnosticWithParams<Id extends RuleId> = {
  readonly rule: Id;
  readonly params: ParamsOf<Id>;
  /** A second diagnostic that qualifies this one, such as a doubt about how a line was read. */
  readonly note?: Diagnostic;
};

/**
 * These share one member of the union, since the compiler cannot join unions of over 1,000 members in all
 * (error TS2590). Where it says so, give the parts of the expression a declared type.
 */
type PlainDiagnostic<Id> = [Id] extends [never]
  ? never
  : { readonly rule: Id; readonly params?: undefined; readonly note?: Diagnostic };

/** What kata has found, as data: a rule and its parameters. Only the catalog puts it into words. */
export type Diagnostic<R extends RuleId = RuleId> =
  | { [Each in R]: DiagnosticWithParams<Each> }[Exclude<R, PlainId>]
  | PlainDiagnostic<Extract<R, PlainId>>;

/** Equal for two diagnostics exactly if they have the same rule and parameters. */
export function diagnosticKey({ rule, params, note }: Diagnostic): string {
  return JSON.stringify([rule, params]) + (note === undefined ? "" : diagnosticKey(note));
}

/** The names and the task's own words among the parameters. */
export function stringParams({ params }: Diagnostic): string[] {
  const collect = (value: unknown): string[] => {
    if (typeof value === "string") return [value];
    return typeof value === "object" && value !== null ? Object.values(value).flatMap(collect) : [];
  };
  return collect(params);
}

/** Only the diagnostic of something that also has a place, such as a fault or a question. */
export function diagnosticOf({ rule, params, note }: Diagnostic): Diagnostic {
  return { rule, params, ...(note && { note }) } as Diagnostic;
}
