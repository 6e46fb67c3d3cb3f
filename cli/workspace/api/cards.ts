export type CardsApi = Record<string, never>;
