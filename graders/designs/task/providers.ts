import type { Provider } from "./provider-schema.ts";

interface WithProviders {
  readonly provider?: Provider | undefined;
  readonly providers?: Readonly<Record<string, Provider>> | undefined;
}

/** A task's providers, by the name that follows `call` in a step. The unnamed one is called `provider`. */
export function providersIn({ provider, providers = {} }: WithProviders): Map<string, Provider> {
  return new Map(Object.entries({ ...(provider && { provider }), ...providers }));
}

/** The name of the provider that a bare `call` goes to, or undefined if the task leaves a choice. */
export function defaultProviderIn(task: WithProviders): string | undefined {
  const names = [...providersIn(task).keys()];
  return names.length > 1 && task.provider === undefined ? undefined : (names[0] ?? "provider");
}
