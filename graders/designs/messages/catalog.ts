import { RULINGS } from "./rulings.ts";

/** The wording of every rule, by the rule's ID. Scripts see the IDs in `--json`, so an ID never changes. */
export const CATALOG = {
  ...RULINGS,
};
