export type PlanApi = Record<string, never>;
