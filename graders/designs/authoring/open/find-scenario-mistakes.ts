import type { Place } from "../../problem/definition-text.ts";
import type { DesignTask } from "../../problem/design-parts.ts";
import type { Scenario, ScenarioCall, ScenarioSetup } from "../../problem/scenario.ts";
import { didYouMean } from "../../text/did-you-mean.ts";
import type { PlacedProblem } from "./parse-system.ts";

/** Reports the names in a problem's scenarios that refer to nothing. A grade could not run such a scenario. */
export function findScenarioMistakes(task: DesignTask): PlacedProblem[] {
  const { scenarioSetup: setup, challenges = [] } = task;
  const ofChallenges = challenges.flatMap(({ id, scenarios }) => {
    const place = ["design", "challenges", id, "scenarios"];
    if (scenarios === undefined) return [];
    if (setup === undefined) return mistake(place, "needs design.scenarioSetup.");
    return scenarios.flatMap((scenario, at) =>
      scenarios.findIndex((it) => it.id === scenario.id) < at
        ? mistake(place, `two scenarios have the ID "${scenario.id}".`)
        : inScenario(scenario, setup, [...place, scenario.id]),
    );
  });
  return [...(setup ? inSetup(setup, task) : []), ...ofChallenges];
}

function inSetup({ inputs, requests, rowsFor }: ScenarioSetup, task: DesignTask): PlacedProblem[] {
  const at = (...keys: Place): Place => ["design", "scenarioSetup", ...keys];
  // A list of lists is left out, so no `listOf` can lead back to itself.
  const items = Object.keys(inputs).filter((name) => inputs[name]?.listOf === undefined);
  const [names, signed] = [Object.keys(inputs), Object.keys(requests)];
  return [
    ...Object.entries(inputs).flatMap(([name, { listOf, returnedBy }]) => [
      ...unknown([listOf], items, "an input that is not a list", at("inputs", name, "listOf")),
      ...unknown([returnedBy], signed, SIGNED, at("inputs", name, "returnedBy")),
    ]),
    ...Object.entries(requests).flatMap(([id, signature]) => [
      ...unknown([id], Object.keys(task.requests), "a request", at("requests", id)),
      ...unknown(signature.inputs, names, "an input", at("requests", id, "inputs")),
      ...unknown([signature.follows], signed, SIGNED, at("requests", id, "follows")),
    ]),
    ...unknown(rowsFor, names, "an input", at("rowsFor")),
  ];
}

const SIGNED = "a request in scenarioSetup";

function inScenario(scenario: Scenario, setup: ScenarioSetup, place: Place): PlacedProblem[] {
  const calls = scenario.steps
    .flatMap((step) => ("race" in step ? step.race.flat() : step))
    .filter((it) => "call" in it);
  const ofCall = ({ call, with: values = {} }: ScenarioCall): PlacedProblem[] => {
    const steps = [...place, "steps"];
    const { inputs } = setup.requests[call] ?? {};
    return inputs === undefined
      ? unknown([call], Object.keys(setup.requests), SIGNED, steps)
      : unknown(Object.keys(values), inputs, `an input of ${call}`, steps);
  };
  const unmatched = (["never", "must"] as const).flatMap((key) =>
    scenario[key]
      .flatMap(({ of }) => of)
      .filter(({ call, by }) =>
        calls.every((it) => it.call !== (call ?? it.call) || it.by !== (by ?? it.by)),
      )
      .flatMap((it) => mistake([...place, key], `${JSON.stringify(it)} matches no call.`)),
  );
  return [
    ...unknown([scenario.onlyWith], Object.keys(setup.inputs), "an input", [...place, "onlyWith"]),
    ...calls.flatMap(ofCall),
    ...unmatched,
  ];
}

function unknown(
  names: readonly (string | undefined)[],
  known: readonly string[],
  what: string,
  place: Place,
): PlacedProblem[] {
  return names.flatMap((name) =>
    name === undefined || known.includes(name)
      ? []
      : mistake(place, `"${name}" is not ${what}.${didYouMean(name, known)}`),
  );
}

function mistake(place: Place, text: string): PlacedProblem[] {
  return [{ place, message: `${place.join(".")}: ${text}` }];
}
