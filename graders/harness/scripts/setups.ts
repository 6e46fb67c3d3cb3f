import { SeededRandom } from "../../kit/seeded-random.ts";
import { mapFields, valuesOf } from "./domain.ts";
import { Draw } from "./draw-script.ts";
import { coverPairs } from "./pairs.ts";
import type { Recipe } from "./recipe.ts";

/** The first choice of each option. */
export function firstSetup(recipe: Recipe): object {
  const setup = mapFields(recipe.setup, ({ usual }) => usual[0]);
  return recipe.allows(setup) ? setup : new Draw(recipe, new SeededRandom(1)).setup();
}

/** The setup that holds the most. */
export function largestSetup(recipe: Recipe): object {
  const setup = mapFields(recipe.setup, ({ largest }) => largest);
  return recipe.allows(setup) ? setup : firstSetup(recipe);
}

/** Setups in which any two values of different options meet, edges included. */
export function pairedSetups(recipe: Recipe): object[] {
  return coverPairs(Object.values(recipe.setup).map(valuesOf))
    .map((row) => mapFields(recipe.setup, (_field, _name, i) => row[i]))
    .filter(recipe.allows);
}
