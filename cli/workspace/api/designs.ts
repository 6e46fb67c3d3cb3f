export type DesignsApi = Record<string, never>;
