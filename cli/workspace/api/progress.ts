export type ProgressApi = Record<string, never>;
