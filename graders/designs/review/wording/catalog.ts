import { QUANTITIES } from "../../quantity/quantity-notes.ts";
import { ANSWERS } from "../../messages/topics/answers.ts";
import { API } from "../../messages/topics/api.ts";
import { COST } from "../../messages/topics/cost.ts";
import { CRASHES } from "../../messages/topics/crashes.ts";
import { DATA_MODEL } from "../../messages/topics/data-model.ts";
import { EDITIONS } from "../../messages/topics/editions.ts";
import { ESTIMATES } from "../../messages/topics/estimates.ts";
import { FORMAT_2_RULES } from "../../messages/topics/format-2-rules.ts";
import { FRESHNESS } from "../../messages/topics/freshness.ts";
import { KEYS } from "../../messages/topics/keys.ts";
import { LATENCY } from "../../messages/topics/latency.ts";
import { LOAD } from "../../messages/topics/load.ts";
import { LOOKUPS } from "../../messages/topics/lookups.ts";
import { OLD_FORMATS } from "../../messages/topics/old-formats.ts";
import { OUTAGES } from "../../messages/topics/outages.ts";
import { PROPOSALS } from "../../messages/topics/proposals.ts";
import { RACES } from "../../messages/topics/races.ts";
import { READING } from "../../messages/topics/reading.ts";
import { REMEDIES } from "../../messages/topics/remedies.ts";
import { REQUESTS } from "../../messages/topics/requests.ts";
import { RETRIES } from "../../messages/topics/retries.ts";
import { ROUNDS } from "../../messages/topics/rounds.ts";
import { ROUTING } from "../../messages/topics/routing.ts";
import { RULINGS } from "../../messages/topics/rulings.ts";
import { SHEET } from "../../messages/topics/sheet.ts";
import { SIZES } from "../../messages/topics/sizes.ts";
import { STEP_QUESTIONS } from "../../messages/topics/step-questions.ts";
import { STORE_GROWTH } from "../../messages/topics/store-growth.ts";
import { STRUCTURE } from "../../messages/topics/structure.ts";
import { TO_DO } from "../../messages/topics/to-do.ts";

/** The wording of every rule, by the rule's ID. Scripts see the IDs in `--json`, so an ID never changes. */
export const CATALOG = {
  ...ANSWERS,
  ...API,
  ...COST,
  ...CRASHES,
  ...DATA_MODEL,
  ...EDITIONS,
  ...ESTIMATES,
  ...FORMAT_2_RULES,
  ...FRESHNESS,
  ...KEYS,
  ...LATENCY,
  ...LOAD,
  ...LOOKUPS,
  ...OLD_FORMATS,
  ...OUTAGES,
  ...PROPOSALS,
  ...QUANTITIES,
  ...RACES,
  ...READING,
  ...REMEDIES,
  ...REQUESTS,
  ...RETRIES,
  ...ROUNDS,
  ...ROUTING,
  ...RULINGS,
  ...SHEET,
  ...SIZES,
  ...STEP_QUESTIONS,
  ...STRUCTURE,
  ...STORE_GROWTH,
  ...TO_DO,
};

type Catalog = typeof CATALOG;

declare module "../../text/diagnostic.ts" {
  // oxlint-disable-next-line typescript/no-empty-object-type
  interface KnownMessages extends Catalog {}
}
