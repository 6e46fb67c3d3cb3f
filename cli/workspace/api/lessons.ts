export type LessonsApi = Record<string, never>;
