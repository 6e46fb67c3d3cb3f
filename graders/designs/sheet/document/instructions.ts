/** A blank worksheet's instructions for writing steps. Any sentence may be empty. */
export interface Instructions {
  /** Names of files in templates/worksheets/partials. Typed steps are explained in the notation instead. */
  readonly partials: { readonly steps?: string; readonly copies: string };
  onContested(data: readonly string[]): string;
  readonly onMustFollow: string;
}

export const TYPED_INSTRUCTIONS: Instructions = {
  partials: { copies: "typed-copies" },
  onContested: (data) => `Requests race on ${data.map((it) => `\`${it}\``).join(" and ")}.`,
  onMustFollow: "It must finish despite crashes.",
};
