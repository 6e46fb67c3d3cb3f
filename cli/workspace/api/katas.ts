export type KatasApi = Record<string, never>;
